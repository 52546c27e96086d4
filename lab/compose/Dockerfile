# Stand-ins for public images, built by stand-ins.sh. Each has the user, working directory and command of its original.
FROM lab/compose-rootfs AS postgres
RUN mkdir -p -m 700 /var/lib/postgresql/data && chown postgres /var/lib/postgresql/data
USER postgres
ENV PGDATA=/var/lib/postgresql/data PGHOST=/tmp
CMD ["postgres.sh"]

# Like temporalio/server, it contains no configuration file.
FROM lab/compose-rootfs AS server
WORKDIR /etc/temporal
USER temporal
CMD ["server.sh"]

FROM lab/compose-rootfs AS admin-tools
USER temporal

FROM lab/compose-rootfs AS java
ENV JAVA_HOME=/opt/java
