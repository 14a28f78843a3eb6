#include "lint/rules/web_access.h"

#include "base/i18n.h"
#include "deploy/setups.h"
#include "host/web/bcrypt.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"

namespace halab::lint {

namespace {

/// Returns the YAML of `entry`, or nullptr if an operator generates it.
const yaml::Node* findAlertingEntryNode(const deploy::DeployedServer& server, const deploy::AlertmanagerTargets& entry)
{
    const deploy::ServerFile* file = deploy::configurationFile(server);
    if (file == nullptr || server.isOperatorManaged)
        return nullptr;
    for (const yaml::Node& node : yaml::itemsOf(yaml::memberOf(file->document.root.get(), "alerting"), "alertmanagers"))
        if (deploy::locationOf(node, entry.location.file) == entry.location)
            return &node;
    return nullptr;
}

/// Returns whether the client settings `client` have a login that `users` accepts.
deploy::Tristate hasValidLogin(const yaml::Node& client, const yaml::Node& users)
{
    constexpr std::string_view bcryptCostMax = "12"; // each further step doubles the time of the comparison
    const auto* login = yaml::memberOf(&client, "basic_auth");
    if (login == nullptr)
        return yaml::memberOf(&client, "http_headers") == nullptr ? deploy::Tristate::No : deploy::Tristate::Unknown;
    const auto isLiteral = [](const std::string& text) {
        return !text.empty() && text.find_first_of("${<") == std::string::npos;
    };
    const std::string user = yaml::memberText(login, "username"), password = yaml::memberText(login, "password");
    if (!isLiteral(user) || deploy::isTemplate(yaml::canonicalYaml(users)))
        return deploy::Tristate::Unknown;
    const auto* hash = yaml::memberOf(&users, user);
    if (hash == nullptr)
        return deploy::Tristate::No;
    if (!isLiteral(password) || !web::checkBcryptHash(hash->scalar) || hash->scalar.substr(4, 2) > bcryptCostMax)
        return deploy::Tristate::Unknown;
    return web::matchesBcrypt(hash->scalar, password) ? deploy::Tristate::Yes : deploy::Tristate::No;
}

void checkAlertTarget(const DeploymentView& view, const deploy::DeployedServer& from,
    const deploy::AlertmanagerTargets& entry, const deploy::SourceValue& target, RuleReporter& report)
{
    const ResolvedAddress resolved = view.resolveAddress(from, target, deploy::ServerKind::Alertmanager);
    for (const deploy::DeployedServer* to : resolved.servers) {
        if (resolved.obstacle == AddressObstacle::OtherNetwork)
            report
                .add({&from, to}, to->location,
                    formatMessage(I18n::tr("%1 and %2 share no network, so the alerts cannot be delivered."),
                        asSubject(from.name), asSubject(to->name)))
                .fix = adviceForObstacle(target.value, resolved);
        else if (const auto access = checkAlertAccess(from, entry, *to); access.isAccepted == deploy::Tristate::No)
            report.add({&from, to}, access.location, access.problem).fix = access.fix;
    }
}

void checkAlertsNotAccepted(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& from : view.deployment().servers) {
        if (!from.prometheus || view.deployment().isRunning)
            continue;
        for (const deploy::AlertmanagerTargets& entry : from.prometheus->alertmanagers) {
            if (!entry.discoveryProblem.empty())
                report.add({&from}, entry.location, entry.discoveryProblem);
            for (const auto* targets : {&entry.targets.staticTargets, &entry.targets.dnsTargets})
                for (const deploy::SourceValue& target : *targets)
                    checkAlertTarget(view, from, entry, target, report);
        }
    }
}

} // namespace

AlertAccess checkAlertAccess(
    const deploy::DeployedServer& from, const deploy::AlertmanagerTargets& entry, const deploy::DeployedServer& to)
{
    const auto refuse = [&](const std::string& problem, const std::string& fix, const SourceLocation& location) {
        return AlertAccess{
            deploy::Tristate::No, formatMessage(problem, asSubject(from.name), asSubject(to.name)), fix, location};
    };
    if (const auto policy = to.blockedSenders.find(from.name); policy != to.blockedSenders.end())
        return refuse(I18n::tr("A NetworkPolicy blocks the alerts from %1 to %2."),
            formatText(I18n::tr("Allow TCP port %1 from the Prometheus pods to the Alertmanager pods."),
                {std::to_string(webPortOf(to))}),
            policy->second);
    if (to.localOnlySetting)
        return refuse(I18n::tr("%2 listens only inside its pod, so %1 cannot reach it."),
            I18n::tr("Remove listenLocal, or add a container that forwards to port 9093."), *to.localOnlySetting);
    const deploy::SourceValue* path = to.flag("web.config.file");
    if (path == nullptr || path->value.empty() || to.isOperatorManaged)
        return {};
    const deploy::ServerFile* file = to.file(path->value);
    const yaml::Node* client = findAlertingEntryNode(from, entry);
    if (file == nullptr || !file->document.root || client == nullptr || entry.relabelsTargets)
        return {.isAccepted = deploy::Tristate::Unknown};
    const bool hasTls = yaml::memberOf(file->document.root.get(), "tls_server_config") != nullptr;
    if (entry.scheme == (hasTls ? "http" : "https"))
        return refuse(hasTls ? I18n::tr("%2 requires TLS, but %1 sends its alerts by HTTP.")
                             : I18n::tr("%1 sends alerts by HTTPS, but %2 has no TLS. They are lost."),
            formatText(I18n::tr("Set scheme: %1 in this entry."), {hasTls ? "https" : "http"}), entry.location);
    const auto* users = yaml::memberOf(file->document.root.get(), "basic_auth_users");
    const deploy::Tristate hasLogin =
        users == nullptr || users->members.empty() ? deploy::Tristate::Yes : hasValidLogin(*client, *users);
    if (hasLogin == deploy::Tristate::No)
        return refuse(I18n::tr("%2 requires a login that %1 does not have, so it refuses all alerts."),
            I18n::tr("Give this entry a basic_auth that matches basic_auth_users in the web configuration."),
            entry.location);
    return {.isAccepted = hasTls ? deploy::Tristate::Unknown : hasLogin};
}

const LintRule alertsNotAccepted{
    .id = "alerts-not-accepted",
    .severity = Severity::Error,
    .description = "Prometheus cannot deliver its alerts: it names the wrong namespace or port of a Service, a "
                   "NetworkPolicy or listenLocal blocks it, they share no Docker network, or it lacks the login or TLS "
                   "that Alertmanager requires.",
    .consequence = "The alerts fire in Prometheus, and that Alertmanager never receives them.",
    .fix = I18n::trNoop("Use the name, namespace and port name of the Alertmanagers' Service."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertingSection, needs::alertmanagerNetwork}),
    .check = checkAlertsNotAccepted,
};

} // namespace halab::lint
