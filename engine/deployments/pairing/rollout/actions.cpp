#include "pairing/rollout/actions.h"

#include "base/i18n.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "export/targets/shell_functions.h"

#include <algorithm>
#include <iterator>

namespace halab::pairing {

namespace {

using action::Words;

std::string formatWords(const Words& words) { return joined(words, " ", quotedForShell); }

std::string formatOptions(const std::string& option, const Words& values)
{
    return joined(values, "", [&](const std::string& value) { return " " + option + " " + quotedForShell(value); });
}

/// Quotes a path so that the shell still expands a leading "~/", and no program takes it for an option.
std::string formatPath(const std::string& path)
{
    if (path.starts_with("~/"))
        return "~/" + quotedForShell(path.substr(2));
    return quotedForShell(path.starts_with('-') ? "./" + path : path);
}

Words formatAction(const action::EnterFolder& action) { return {"cd " + formatPath(action.path)}; }

Words formatAction(const action::MakeDataFolder& action)
{
    const std::string path = formatPath(action.path);
    return {"sudo ls -A " + path +
        " 2>/dev/null | grep -qvx lost+found && echo STOP || sudo install -d $(sudo stat -Lc " +
        "'-o %u -g %g -m %a' " + formatPath(action.model) + ") " + path};
}

Words formatAction(const action::MakeAccount& action)
{
    Words out;
    for (const std::string& group : action.groups)
        out.push_back("sudo groupadd --system --force " + quotedForShell(group));
    if (action.user.empty())
        return out;
    const std::string user = quotedForShell(action.user);
    const std::string groups = action.groups.empty()
        ? "--user-group"
        : "--gid " + quotedForShell(action.groups.front()) + " --groups " + quotedForShell(joined(action.groups, ","));
    out.push_back("id " + user + " || sudo useradd --system " + groups + " " + user);
    return out;
}

Words formatAction(const action::InstallPackages& action)
{
    const std::string names = formatWords(action.names);
    return {"sudo systemctl mask --runtime " + names, "sudo apt update",
        "sudo apt install --no-install-recommends ca-certificates curl " + names,
        "sudo systemctl unmask --runtime " + names};
}

Words formatAction(const action::InstallFile& action)
{
    const std::string source = formatPath(action.source);
    const std::string mode = action.isCopy ? "\"$(stat -Lc %a " + source + ")\"" : "644";
    return {(action.isNew ? "sudo install -Dm" + mode : "sudo cp") + " " + source + " " + formatPath(action.path)};
}

Words formatAction(const action::AskForSecret& action)
{
    const std::string file = formatPath(action.path), folder = formatPath(folderOf(action.path));
    return {"test -s " + file + " || (umask 22 && install -dm700 " + folder + " && echo '*' >" + folder +
        R"(/.gitignore && read -r value && printf %s "$value" >)" + file + ")"};
}

Words formatAction(const action::InstallSecret& action)
{
    const std::string owner = action.user.empty() ? "" : "-o " + quotedForShell(action.user) + " ";
    return {"sudo install -Dm600 " + owner + formatPath(action.source) + " " + formatPath(action.path)};
}

Words formatAction(const action::CopyPackagedUnit& action)
{
    return {"sudo cp " + formatPath("/lib/systemd/system/" + action.unit + ".service") + " " + formatPath(action.path)};
}

Words formatAction(const action::RemoveFiles& action)
{
    return {"sudo rm -f " + joined(action.paths, " ", formatPath)};
}

Words formatAction(const action::AllowLateAddress& action)
{
    return {exports::formatNonlocalBindCommand(action.isIpv6, action::AllowLateAddress::settingsFile)};
}

Words formatAction(const action::ProbeAddresses& action)
{
    const auto format = [](const auto& address) {
        return quotedForShell(address.first + "/" + std::to_string(address.second));
    };
    return {"for p in " + joined(action.hostsAndPorts, " ", format) +
        R"(; do timeout 9 bash -c ': <"/dev/tcp/$0"' "$p" || echo "$p"; done)"};
}

Words formatAction(const action::ControlUnits& action)
{
    using enum action::ControlUnits::Verb;
    const std::string units = formatWords(action.units);
    switch (action.verb) {
    case ReadUnitFiles:
        return {"sudo systemctl daemon-reload"};
    case Start:
        return {"sudo systemctl enable --now " + units};
    case Restart:
        return {"sudo systemctl restart " + units};
    case Reload:
        return {"sudo systemctl kill --kill-who=main --signal=HUP " + units};
    case Stop:
        return {"sudo systemctl disable --now " + units};
    }
    return {};
}

Words formatAction(const action::ControlServices& action)
{
    using enum action::ControlServices::Verb;
    const std::string compose = "docker compose" + formatOptions("-f", action.files);
    const std::string up = compose + " up -d --no-deps ";
    const std::string services = formatWords(action.services);
    switch (action.verb) {
    case List:
        return {compose + " ps " + services};
    case Start:
        return {up + services};
    case BuildAndStart:
        return {up + "--build " + services};
    case Recreate:
        return {up + "--force-recreate " + services};
    case BuildAndRecreate:
        return {up + "--build --force-recreate " + services};
    case Restart:
        return {compose + " restart " + services};
    case Reload:
        return {compose + " exec " + services + " kill -HUP 1"};
    }
    return {};
}

Words formatAction(const action::RemoveContainers& action)
{
    // `up --remove-orphans` would also remove the containers of other Compose files in this folder.
    const std::string filter = " -f label=com.docker.compose.";
    Words out;
    for (const std::string& service : action.services)
        out.push_back("docker ps -aq" + filter + "project.working_dir=\"$PWD\"" + filter +
            "service=" + quotedForShell(service) + " | xargs -r docker stop | xargs -r docker rm");
    return out;
}

Words formatAction(const action::RunPairScript& action)
{
    return {"sh " + formatPath(action.path) + " " + action.command};
}

Words formatAction(const action::RunAmtool& action)
{
    Words words = action.prefix;
    words.insert(words.end(), {"amtool", "--alertmanager.url=" + action.url});
    words.append_range(action.arguments);
    return {formatWords(words)};
}

std::string formatKubectl(const std::string& nameSpace)
{
    return nameSpace.empty() ? "kubectl " : "kubectl -n " + quotedForShell(nameSpace) + " ";
}

Words formatAction(const action::ApplyManifests& action)
{
    if (action.rendersCharts)
        return {"kubectl kustomize --enable-helm " + formatPath(action.kustomization) + " | " +
            formatKubectl(action.nameSpace) + "apply -f -"};
    return {formatKubectl(action.nameSpace) + "apply" +
        (action.kustomization.empty() ? formatOptions("-f", action.files) : " -k " + formatPath(action.kustomization))};
}

Words formatAction(const action::UpgradeRelease& action)
{
    return {"helm upgrade RELEASE CHART --version VERSION --reuse-values" + formatOptions("-f", action.valuesFiles)};
}

Words formatAction(const action::RunKubectl& action)
{
    return {formatKubectl(action.nameSpace) + formatWords(action.arguments)};
}

Words formatAction(const action::CommitFiles& action)
{
    const std::string files = joined(action.files, " ", formatPath);
    return {"git add " + files, "git commit -m " + quotedForShell(action.message) + " " + files, "git push"};
}

} // namespace

std::string describeStep(const RolloutStep& step)
{
    return step.machine.empty() ? step.text : formatText(I18n::tr("On %1: %2"), {step.machine, step.text});
}

std::vector<std::string> formatCommands(const RolloutStep& step)
{
    Words out;
    for (const RolloutAction& action : step.actions)
        std::ranges::move(
            std::visit([](const auto& typed) { return formatAction(typed); }, action), std::back_inserter(out));
    return out;
}

} // namespace halab::pairing
