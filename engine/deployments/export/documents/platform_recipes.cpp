#include "export/documents/platform_recipes.h"

#include "base/shell_quote.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"

#include <set>

namespace halab::exports {

namespace {

constexpr std::string_view certificateSteps =
    R"md(Create a certificate for all servers, or use your own. This one is valid for two years:

```sh
install -d -m 700 secrets && mkdir -p @FOLDERS@
openssl req -x509 -newkey rsa:3072 -nodes -days 730 -subj /CN=monitoring \
  -addext subjectAltName=@NAMES@ -keyout secrets/tls.key -out secrets/tls.crt
for folder in @FOLDERS@; do cp secrets/tls.key secrets/tls.crt "$folder"; done
```

)md";

constexpr std::string_view webFileSteps =
    R"md(Create `prometheus-web.yml` beside `prometheus.yml`, and `alertmanager-web.yml` beside `alertmanager.yml`:

```yaml
# prometheus-web.yml
tls_server_config:
  cert_file: @PROMETHEUS-SECRETS@tls.crt
  key_file: @PROMETHEUS-SECRETS@tls.key
```

```yaml
# alertmanager-web.yml
tls_server_config:
  cert_file: @ALERTMANAGER-SECRETS@tls.crt
  key_file: @ALERTMANAGER-SECRETS@tls.key
```

In `prometheus.yml`, add these lines to the entry of `alertmanagers`, beside `static_configs`. Also add them to each job that scrapes the servers. If that job has other targets, first give those a job of their own.

```yaml
scheme: https
tls_config: {ca_file: @PROMETHEUS-SECRETS@tls.crt}
```

)md";

constexpr std::string_view debianTlsSteps =
    R"md(In each machine's subfolder, open `etc/default/prometheus`, and add `--web.config.file=/etc/prometheus/prometheus-web.yml` to `ARGS`. In `etc/default/prometheus-alertmanager`, add `--web.config.file=/etc/prometheus/alertmanager-web.yml`.

Create `secrets/alertmanager/http-client.yml` with the line `tls_config: {ca_file: /etc/prometheus/secrets/alertmanager/tls.crt}`. In `amtool.yml`, change `http:` to `https:`, and add the line `http.config.file: /etc/prometheus/secrets/alertmanager/http-client.yml`.

Apply the change to one machine after the other, without a long pause. In between, each Prometheus reaches only the Alertmanager of its own machine. Alerts still arrive, but your rules may report the other servers as down. From now on, run `amtool` without `--alertmanager.url`, and query Prometheus like this:

```sh
curl --globoff --cacert secrets/tls.crt '@URL@/api/v1/query?query=up'
```
)md";

constexpr std::string_view containerClientSteps =
    R"md(Tell `amtool` and `promtool` about the certificate, and let the containers read the new files:

```sh
for folder in secrets/*/; do
  [ -e "$folder/http-client.yml" ] || echo 'tls_config: {ca_file: /run/secrets/tls.crt}' >"$folder/http-client.yml"
done
chmod -R a+rX conf secrets/*/
```

)md";

constexpr std::string_view operatorTlsSteps = R"md(Store the certificate in the cluster:

```sh
@KUBECTL@create secret tls @SECRET@ --cert=secrets/tls.crt --key=secrets/tls.key
```

Add this to @SPECS@:

```yaml
web:
  tlsConfig:
    cert: {secret: {name: @SECRET@, key: tls.crt}}
    keySecret: {name: @SECRET@, key: tls.key}
```

Add this to @CLIENTS@. Write `HTTPS` in a ScrapeConfig.

```yaml
scheme: https
tlsConfig:
  ca: {secret: {name: @SECRET@, key: tls.crt}}
  serverName: monitoring
```

Apply the change. The pods restart one at a time. While old and new ones differ, an alert can come late.
)md";

constexpr std::string_view gossipTlsNote =
    "\nThis protects the web ports. The same file can [add passwords](https://prometheus.io/docs/prometheus/latest/"
    "configuration/https/). [`--cluster.tls-config`](https://prometheus.io/docs/alerting/latest/https/) also encrypts "
    "the traffic between the Alertmanagers.\n";

constexpr std::string_view debianUpgradeRecipe =
    R"md(Upgrade one machine at a time. Its package restarts each server, and the other machine keeps alerting. Keep your own configuration files if `apt` asks.

```sh
apt update && apt install --only-upgrade prometheus prometheus-alertmanager
./apply.sh MACHINE
amtool cluster show -o extended
```

Go on to the next machine when the last command shows the status ready and all addresses. The same files work after an upgrade from Debian 12 to 13.
)md";

constexpr std::string_view machineRecipe =
    R"md(The other machines keep alerting meanwhile, and report the missing servers. The new Alertmanager gets the silences from the others. The new Prometheus starts without the old samples.

1. Switch the old machine off.
2. If the new one has another address, replace the old address in all files: `grep -rlwF OLD * | xargs perl -pi -e 's/\b\QOLD\E\b/NEW/g'`. With TLS, then repeat the commands of *Switch on TLS* that create the certificate.
3. Copy this folder to the new machine, and follow *Install* in README.md for the name of the old one.
4. If the address has changed, @OTHERS@
5. Show the cluster as under *Verify* in README.md. You see all addresses again.
6. If its releases are older than those of the other machines, follow *Upgrade* on it. `--version` shows them.
)md";

constexpr std::string_view nodeRecipe =
    R"md(Add the new node first, because two replicas never share one. Then empty the old node. The disruption budgets keep the other replicas running.

```sh
kubectl drain NODE --ignore-daemonsets --delete-emptydir-data
```

If a pod stays *Pending* because its volume was on the old node, delete its claim and the pod. It then starts without its old samples. An Alertmanager gets the silences from the others.
)md";

constexpr std::string_view majorUpgradeNote =
    "Read the release notes first. Before you move from Prometheus 2 to 3, read [its migration "
    "guide](https://prometheus.io/docs/prometheus/latest/migration/), or let `halab export --prometheus-release` adapt "
    "the files.\n\n";

/// Returns the paths of the group's copies of `file`, as a phrase.
std::string describeCopies(const ExportPlan& plan, const ServerGroup& group, const std::string& file)
{
    std::set<std::string> paths;
    for (std::size_t i = 0; i < group.size(); ++i)
        paths.insert(markdownCode(configFolderOf(plan, group, i) + "/" + file));
    return lint::joinWithAnd({paths.begin(), paths.end()});
}

/// Returns the steps that create a certificate, and for all but the operator's targets those that use it.
std::string renderTlsSteps(const ExportPlan& plan)
{
    std::set<std::string> folders, names;
    if (!plan.platform.isForDebian && !plan.platform.isKubernetes)
        names.insert("IP:127.0.0.1"); // for the tools inside a container
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members) {
            folders.insert(secretsFolderInExport(*group, member.name));
            names.insert(plan.platform.isForDebian ? "IP:" + plan.machineAddresses[member.machineIndex]
                    : plan.platform.hasOperator    ? "DNS:monitoring"
                                                   : "DNS:" + member.host);
        }
    return fillPlaceholders(std::string(certificateSteps).append(plan.platform.hasOperator ? "" : webFileSteps),
        {{"FOLDERS", joined(folders, " ")}, {"NAMES", joined(names, ",")},
            {"PROMETHEUS-SECRETS", plan.platform.secretsFolderOf(deploy::ServerKind::Prometheus)},
            {"ALERTMANAGER-SECRETS", plan.platform.secretsFolderOf(deploy::ServerKind::Alertmanager)}});
}

PlatformRecipes folderRecipesOf(const ExportPlan& plan)
{
    PlatformRecipes out;
    out.addJob =
        "Add a job to the list `scrape_configs` in " + describeCopies(plan, plan.prometheus, "prometheus.yml") + ".";
    out.alertmanagerConfig = describeCopies(plan, plan.alertmanager, "alertmanager.yml");
    out.secretPath = plan.platform.secretsFolderOf(deploy::ServerKind::Alertmanager) + "shop-url";
    out.tls = renderTlsSteps(plan);
    return out;
}

PlatformRecipes debianRecipesOf(const ExportPlan& plan)
{
    PlatformRecipes out = folderRecipesOf(plan);
    out.apply = "copy the folder with `secrets/` to each machine, and run `./apply.sh MACHINE` there, on one machine "
                "after the other. Each machine's subfolder has its own copy of the configuration, so make the same "
                "change in each. The script replaces what you have edited in `/etc`.";
    out.tls += fillPlaceholders(
        debianTlsSteps, {{"URL", "https://" + plan.machineHost(0) + ":9090" + routePrefixOf(plan.prometheus)}});
    out.upgrade = debianUpgradeRecipe;
    out.replaceMachine =
        fillPlaceholders(machineRecipe, {{"OTHERS", "apply the change to the other machines, one after the other."}});
    return out;
}

/// Returns the commands with which the tools inside the containers connect once the servers have TLS.
std::string describeToolsWithTls(const ExportPlan& plan, const std::string& execPrefix)
{
    std::string out = "From now on, give the tools this URL and this flag in every command:\n\n```sh\n";
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus})
        if (!group->empty())
            out += fillPlaceholders(execPrefix +
                    (group == &plan.prometheus ? "promtool query instant @TO@ up\n"
                                               : "amtool --alertmanager.url=@TO@ silence query\n"),
                {{"NAME", group->members.front().name}, {"PROGRAM", programName(group->kind)},
                    {"TO",
                        quotedForShell("https://127.0.0.1:" + std::to_string(defaultWebPort(group->kind)) +
                            routePrefixOf(*group)) +
                            " --http.config.file=" + plan.platform.secretsFolderOf(group->kind) +
                            std::string(toolClientFileName)}});
    return out + "```\n";
}

/// Returns the end of a sentence, and the commands that replace the containers one at a time.
std::string describeRollingRestart(const ExportPlan& plan)
{
    const std::string advice =
        " Before you go on after a Prometheus, wait for the longest `for` of your firing alerts.\n\n```sh\n";
    if (plan.platform.hasMachines)
        return "copy the folder to each machine. Run this on one machine after the other." + advice +
            "./compose.sh up --detach\n```";
    std::string out = "replace one server after the other." + advice;
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus})
        for (const PlannedServer& member : group->members)
            out += (plan.platform.usesCompose ? "docker compose up --detach " : "./start.sh ") + member.name + "\n";
    return out + "```";
}

PlatformRecipes containerRecipesOf(const ExportPlan& plan, const std::string& execPrefix)
{
    const bool usesCompose = plan.platform.usesCompose;
    PlatformRecipes out = folderRecipesOf(plan);
    const bool hasMachines = plan.platform.hasMachines;
    const std::string file = usesCompose ? "`compose.yaml`" : "`start.sh`";
    const std::string recreate = describeRollingRestart(plan);
    const auto describeMount = [&](const ServerGroup& group) {
        return group.empty() || !group.secretFiles.empty()
            ? ""
            : "In " + file + ", give each " + lint::kindName(group.kind, 1) + " the volume " +
                markdownCode((usesCompose ? "./" : "$PWD/") + secretsMount(group, group.members.front().name)) + ". ";
    };
    out.apply = hasMachines ? "copy the folder with `secrets/` to each machine, and run `./reload.sh` there."
                            : "run `./reload.sh`.";
    if (const std::string mount = describeMount(plan.alertmanager); !mount.empty())
        out.mountSecret = mount + "Then " + recreate;
    out.tls += std::string(containerClientSteps) + describeMount(plan.prometheus) + describeMount(plan.alertmanager) +
        "In " + file +
        ", add the flag `--web.config.file=/etc/prometheus/prometheus-web.yml` to Prometheus, and "
        "`--web.config.file=/etc/alertmanager/alertmanager-web.yml` to Alertmanager. Change `--web.external-url` to "
        "`https`. Then " +
        recreate + "\n\n" + describeToolsWithTls(plan, execPrefix);
    out.upgrade = std::string(majorUpgradeNote) + "Change the tag of the image in " + file + ", and " + recreate +
        "\n\nThe samples and silences stay in their volumes.\n";
    out.replaceMachine = hasMachines
        ? fillPlaceholders(machineRecipe,
              {{"OTHERS", "copy the folder to each other machine, and repeat the last step of *Install* there."}})
        : "All servers run on one machine. Copy this folder to the new one, and follow *Install* in README.md. Then "
          "follow *Remove* on the old one. While both run, you get each notification twice. Silences and samples stay "
          "behind.\n";
    return out;
}

PlatformRecipes manifestRecipesOf(const ExportPlan& plan)
{
    PlatformRecipes out = folderRecipesOf(plan);
    out.mountSecret = "In `kustomization.yaml`, add that file to the `files` that have `conf/alertmanager.yml`.";
    out.secretPath = "/etc/alertmanager/shop-url";
    replaceAll(out.tls, "/secrets/tls.", "/tls.");
    out.tls +=
        "In `kustomization.yaml`, add each program's web file, `tls.crt` and `tls.key` to the `files` that have its "
        "configuration. Move the entry of Prometheus from `configMapGenerator` to `secretGenerator`, and mount it "
        "as a `secret`. Give each container the flag `--web.config.file` with the path of its web file, and each "
        "probe `scheme: HTTPS`. Apply the change. While old and new pods differ, an alert can come late.\n";
    out.upgrade = "Change `newTag` in `kustomization.yaml`";
    return out;
}

PlatformRecipes operatorRecipesOf(const ExportPlan& plan)
{
    const PlatformTraits& platform = plan.platform;
    const bool isChart = platform.isForChart();
    const std::string secret = "alertmanager-" + platform.name + "-secrets";
    PlatformRecipes out;
    out.addJob =
        "Add a job to the list `additionalScrapeConfigs` below `prometheusSpec` in `values.yaml`. Create the list "
        "if it is missing.";
    if (!isChart) {
        out.addJob = "Add this to the end of `prometheus.yaml`.";
        out.jobYaml =
            "---\napiVersion: monitoring.coreos.com/v1alpha1\nkind: ScrapeConfig\nmetadata:\n  name: " + platform.name +
            "-shop\n  namespace: " + platform.nameSpace + "\n  labels: " + ownedObjectLabels(plan) +
            "\nspec:\n  jobName: shop\n  staticConfigs:\n  - targets: ['shop.example.org:9100']\n";
    }
    out.alertmanagerConfig = isChart ? "`values.yaml`, below `config`" : "the Secret in `alertmanager.yaml`";
    if (plan.alertmanager.secretFiles.empty())
        out.mountSecret = "Add `secrets: [" + secret + "]` to " +
            (isChart ? "`alertmanagerSpec`" : "the `spec` of the Alertmanager") +
            ". Store the secret with this command, now and after each change:\n\n```sh\n" +
            storeSecretsCommand(plan, plan.alertmanager) + "\n```";
    out.secretPath = platform.secretsFolderOf(deploy::ServerKind::Alertmanager) + "shop-url";
    out.tls = renderTlsSteps(plan) +
        fillPlaceholders(operatorTlsSteps,
            {{"KUBECTL", kubectlPrefix(plan)}, {"SECRET", platform.name + "-tls"},
                {"SPECS",
                    isChart ? "`prometheusSpec` and `alertmanagerSpec`"
                            : "the `spec` of the Prometheus and the Alertmanager"},
                {"CLIENTS",
                    isChart ? "the entry of `alertingEndpoints`, and to the `serviceMonitor` of both programs"
                            : "the entry of `alerting.alertmanagers`, and to the ScrapeConfig of the servers"}});
    out.upgrade = isChart ? "Change the `tag` of the image in `values.yaml`" : "Change `version` in the resource";
    return out;
}

} // namespace

PlatformRecipes platformRecipesOf(const ExportPlan& plan, const std::string& execPrefix)
{
    const PlatformTraits& platform = plan.platform;
    PlatformRecipes out = platform.isForDebian ? debianRecipesOf(plan)
        : platform.hasOperator                 ? operatorRecipesOf(plan)
        : platform.isKubernetes                ? manifestRecipesOf(plan)
                                               : containerRecipesOf(plan, execPrefix);
    if (platform.isKubernetes) {
        out.apply = "run the commands under *Reload* in README.md.";
        out.upgrade =
            std::string(majorUpgradeNote) + out.upgrade + ", and apply the change. The pods restart one at a time.\n";
        out.replaceMachine = nodeRecipe;
    }
    if (plan.prometheus.web.hasTls && plan.alertmanager.web.hasTls)
        out.tls = "The web ports have TLS already. To renew a certificate, rotate its files like any other secret.\n";
    else
        out.tls += gossipTlsNote;
    return out;
}

} // namespace halab::exports
