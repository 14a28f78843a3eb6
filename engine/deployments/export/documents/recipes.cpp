// Writes RECIPES.md: how the owner of an export makes the usual changes after the installation.

#include "export/documents/platform_recipes.h"
#include "export/targets/writers.h"

namespace halab::exports {

namespace {

constexpr std::string_view recipesIntroduction = R"md(# Recipes

Make each change in this folder, and then **apply** it: @APPLY@

Indent each snippet like the lines beside it. `./test.sh` checks a change before any server sees it. [README.md](README.md) says what it needs.
)md";

constexpr std::string_view addTargetRecipe = R"md(
## Add a target

@WHERE@ Then apply the change.

```yaml
@JOB@
```

After one scrape, this shows the value 1 for the new target:

```sh
@QUERY@
```
)md";

constexpr std::string_view addReceiverRecipe = R"md(
## Add a receiver

This example sends the alerts with the label `team="shop"` to Slack. Each channel has its own webhook URL. Put it into a secret file:

```sh
install -d -m 700 secrets && mkdir -p @FOLDER@
printf %s 'THE-URL' >@FOLDER@/shop-url
```

@MOUNT@In @CONFIG@, add this to the end of the list `receivers`:

```yaml
- name: shop
  slack_configs:
  - api_url_file: @PATH@
    send_resolved: true
```

Add this to the list `routes` below `route`, after the heartbeat's route. The first route that matches takes an alert, and no other receiver gets it. Add `continue: true` to let the later routes match, too.

```yaml
- matchers: ['team = "shop"']
  receiver: shop
```

Add the line `expect shop 'team="shop"'` to `tests/routes.txt`, and correct the lines of the alerts that the new route takes. Apply the change. Then send a test alert:

```sh
@AMTOOL@alert add alertname=TryShop team=shop
```

For PagerDuty, use `pagerduty_configs` with `routing_key_file`. For a webhook, use `webhook_configs` with @WEBHOOK@.
)md";

constexpr std::string_view silenceRecipe = R"md(
## Silence an alert

A silence stops the notifications of the alerts that it matches. Create it at one Alertmanager, which passes it on to the others. Never silence the heartbeat.@NO-PAGE@

```sh
@AMTOOL@alert query
@AMTOOL@silence add alertname=NAME --duration=2h --author=YOU --comment='WHY'
```

List the silences, and end one early by its ID:

```sh
@AMTOOL@silence query
@AMTOOL@silence expire ID
```
)md";

constexpr std::string_view rotationRecipe = R"md(
## Rotate a secret

1. Create the new secret at the service, and keep the old one valid.
2. Write it into its file: `printf %s 'NEW' >secrets/PROGRAM/NAME`. If you wrote the old one into a configuration file, change it there.
3. Apply the change.
4. Send a test alert as under *Add a receiver*, with labels that lead to your receiver. Give it a new name, because a repeated alert does not notify again. When it has arrived, revoke the old secret.
)md";

} // namespace

std::string renderRecipes(const ExportPlan& plan, const Runbook& runbook)
{
    const PlatformRecipes platform = platformRecipesOf(plan, runbook.execPrefix);
    std::string out = fillPlaceholders(recipesIntroduction, {{"APPLY", platform.apply}});
    if (!plan.prometheus.empty())
        out += fillPlaceholders(addTargetRecipe,
            {{"WHERE", platform.addJob}, {"JOB", platform.jobYaml},
                {"QUERY", queryCommand(plan, runbook.execPrefix, "up{job=\"shop\"}")}});
    if (const ServerGroup& group = plan.alertmanager; !group.empty()) {
        const bool readsUrlFromFile = group.release.number() >= alertmanager::v0_26;
        out += fillPlaceholders(std::string(addReceiverRecipe).append(silenceRecipe),
            {{"FOLDER", secretsFolderInExport(group, group.members.front().name)},
                {"MOUNT", platform.mountSecret.empty() ? "" : platform.mountSecret + "\n\n"},
                {"CONFIG", platform.alertmanagerConfig}, {"PATH", platform.secretPath}, {"AMTOOL", runbook.amtool},
                {"WEBHOOK",
                    readsUrlFromFile ? "`url_file`"
                                     : "`url: https://shop-url.invalid/`, in whose place `apply.sh` puts the secret "
                                       "file `shop-url`"},
                {"NO-PAGE",
                    plan.platform.isForDebian ? " Debian's Alertmanager has no web page, so run this on a machine:"
                                              : ""}});
    }
    return out.append(rotationRecipe) + "\n## Switch on TLS\n\n" + platform.tls + "\n## Upgrade\n\n" +
        platform.upgrade + "\n## Replace a machine\n\n" + platform.replaceMachine;
}

} // namespace halab::exports
