# Images for the Kubernetes conformance tests, built by lib/mirror-conformance.sh. A stage has the name of the image that it replaces.
FROM lab/conformance:1 AS glibc-dns-testing

# Debian's BusyBox shell drops environment variables with a dash in their name, which tests read with `sh -c env`, so sh on PATH is
# bash. /bin/sh remains BusyBox, whose error messages another test compares.
FROM lab/conformance:1 AS busybox
RUN ln -sf /bin/bash /busybox/sh && busybox --install -s /bin
ENV PATH=/busybox:/bin
CMD ["sh"]

FROM lab/conformance:1 AS nonroot
USER 1234

FROM lab/conformance:1 AS nonewprivs
COPY nonewprivs /usr/local/bin/
RUN chmod u+s /usr/local/bin/nonewprivs
CMD ["nonewprivs"]

FROM lab/conformance:1 AS sample-apiserver
COPY sample-apiserver /
ENTRYPOINT ["/sample-apiserver"]

FROM lab/conformance:1 AS agnhost
COPY agnhost localhost.crt localhost.key /
RUN mkdir /uploads && ln -s agnhost /agnhost-2 \
 && groupadd --gid 50000 group-defined-in-image \
 && useradd --uid 1000 --groups group-defined-in-image user-defined-in-image
ENTRYPOINT ["/agnhost"]
CMD ["pause"]

FROM agnhost AS nautilus
COPY data.json nautilus.jpg /
CMD ["test-webserver"]

# This image is only mounted as a volume. The test recognizes it by these two texts, which the original has in the same files.
FROM lab/conformance:1 AS kitten
RUN echo kitten.jpg >/data.json && rm /etc/os-release && echo 'NAME="Stand-in for Alpine Linux"' >/etc/os-release

FROM lab/conformance:1 AS nginx
WORKDIR /usr/share/nginx/html
RUN echo "It works!" >index.html
CMD ["sh", "-c", "trap exit TERM; httpd -f & wait"]
