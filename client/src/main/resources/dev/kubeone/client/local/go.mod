// The single source of Temporal versions for local mode, docker-compose.yml (checked by TemporalVersionTest) and the
// tests. If a release cannot be downloaded, Go builds the binaries from this file.
// Before upgrading: server 1.32 and later cannot find schedules in a local database created by a version before 1.31.
module kubeone.dev/temporal

go 1.26.8

require (
	github.com/temporalio/cli v1.8.2
	go.temporal.io/server v1.31.2
)

// Some module proxies lack v1.88.0, which the server requires.
require github.com/aws/aws-sdk-go-v2/service/lambda v1.88.5

// The Web UI is built separately because it requires a newer server API version.
// github.com/temporalio/ui-server/v2 v2.53.3

// The CLI release uses this module from a directory of its own repository. Pin it to the release commit.
replace github.com/temporalio/cli/cliext => github.com/temporalio/cli/cliext v0.0.0-20260731000218-c579925f193f
