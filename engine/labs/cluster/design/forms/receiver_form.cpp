// The form of a receiver: its service, the files with its secrets, and which alerts it gets.
#include "alertmanager/config/matcher_parser.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/alerting_rules.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/label_fields.h"
#include "cluster/design/forms/mail_fields.h"
#include "cluster/design/forms/receiver_routing.h"
#include "cluster/design/forms/receiver_services.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_secrets.h"
#include "cluster/design/receiver_route.h"
#include "redact/redactor.h"
#include "settings/recommended_settings.h"
#include "settings/severities.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

namespace halab::lab {

namespace {

/// In the order of ReceiverRouting::Mode.
constexpr std::array<std::string_view, 4> routingKeywords{"rest", "instead", "as-well", "other"};
constexpr char heartbeatExpression[] = "vector(1)";

const ReceiverService* findService(std::string_view keyword)
{
    const auto found = std::ranges::find(receiverServices(), keyword, &ReceiverService::keyword);
    return found == receiverServices().end() ? nullptr : &*found;
}

/// Returns the key under which a secret would stand in the file itself: "api_url" for "api_url_file".
std::string inlineKeyOf(const ServiceSetting& setting)
{
    const std::string_view key = setting.key;
    return std::string(key.substr(0, key.rfind("_file")));
}

/// Returns the rule whose alert is the only one that `matchers` select, if that rule is a heartbeat.
std::optional<DesignedRule> findHeartbeatOfRoute(
    const ClusterDesign& design, const std::vector<model::Matcher>& matchers)
{
    if (matchers.size() != 1 || matchers[0].name() != "alertname" || matchers[0].type() != model::Matcher::Type::Equal)
        return std::nullopt;
    for (DesignedRule& rule : listAlertingRules(design.nodes))
        if (rule.alert() == matchers[0].value() && rule.isHeartbeat())
            return std::move(rule);
    return std::nullopt;
}

std::optional<DesignedRule> findHeartbeatOfReceiver(
    const ClusterDesign& design, const edit::YamlEditor& file, const std::string& receiver)
{
    const auto routing = readReceiverRouting(file, receiver);
    const auto matchers = alertmanager::parseMatchers(routing.matchers);
    return matchers && routing.mode == ReceiverRouting::Mode::Instead ? findHeartbeatOfRoute(design, *matchers)
                                                                      : std::nullopt;
}

/// Opens the server's alertmanager.yml, if it has a root route.
std::optional<edit::YamlEditor> openRoutedConfig(const NodeSpec& server)
{
    const auto path = mainConfigPathOf(server);
    auto file = edit::YamlEditor::openVerbatim(path.empty() ? std::string() : server.files.at(path), path);
    return file && file->at({"route", "receiver"}) ? std::optional(std::move(*file)) : std::nullopt;
}

std::vector<std::string> listReceivers(const NodeSpec& server)
{
    const auto setup = readRoutesOf(server);
    std::vector<std::string> out;
    for (const deploy::DeployedReceiver& receiver : setup.receivers)
        if (!setup.route.receiver.value.empty() && !receiver.integrations.empty())
            out.push_back(receiver.name.value);
    return out;
}

/// Returns the matchers for urgent alerts. If these have a route already, the user must choose others.
std::string suggestMatchers(const ClusterDesign& design)
{
    if (findUrgentSeverity(design))
        return {};
    std::set<std::string> severities{deploy::defaultUrgentSeverity};
    for (const DesignedRule& rule : listAlertingRules(design.nodes))
        if (const auto value = memberText(memberOf(&rule.node, "labels"), "severity");
            std::ranges::contains(deploy::urgentSeverities, value))
            severities.insert(value);
    return (severities.size() > 1 ? "severity=~\"" : "severity=\"") + joined(severities, "|") + '"';
}

FormValues readReceiver(const FormContext& context)
{
    const auto file = openRoutedConfig(context.server);
    const auto receiver = file ? findReceiverIn(*file, context.name) : std::nullopt;
    if (!file || !receiver || context.name.empty())
        return {{nameField, ""}, {"service", "slack"},
            {"routing", !file || dropsUnroutedAlerts(*file) ? "rest" : "instead"},
            {"matchers", suggestMatchers(context.design)}, {mailTlsField, defaultMailTls}};
    const auto routing = readReceiverRouting(*file, context.name);
    FormValues out{{nameField, context.name}, {"service", "other"}, {mailTlsField, defaultMailTls},
        {"routing", std::string(routingKeywords.at(std::size_t(routing.mode)))}};
    if (routing.mode == ReceiverRouting::Mode::Instead || routing.mode == ReceiverRouting::Mode::AsWell)
        out["matchers"] = routing.matchers;
    for (const ReceiverService& service : receiverServices()) {
        const auto& integrations = itemsOf(file->at(receiver->path), service.section);
        if (integrations.empty())
            continue;
        const bool isHeartbeat =
            service.keyword == "webhook" && findHeartbeatOfReceiver(context.design, *file, context.name);
        if (service.keyword == "email")
            out[mailTlsField] = readMailTls(file->root(), integrations.front());
        out["service"] = isHeartbeat ? heartbeatService : service.keyword;
        for (const ServiceSetting& setting : service.settings) {
            const std::string value = memberText(&integrations.front(), setting.key);
            out[setting.key] =
                setting.type == ServiceSetting::Type::PublicUrl && redact::isSecretWebhookUrl(value) ? "" : value;
        }
        break;
    }
    return out;
}

/// Returns false for a secret that the other values make unnecessary.
bool isSettingUsed(const ServiceSetting& setting, const FormValues& values)
{
    const std::string_view key = setting.key;
    return key == "url_file" ? formValue(values, "url").empty()
                             : key != "auth_password_file" || !formValue(values, "auth_username").empty();
}

/// Returns a path in the folder in which `config` has its other secrets.
std::string defaultSecretPath(const yaml::Node& config, const ServiceSetting& setting, const FormValues& values)
{
    std::string folder = "/etc/alertmanager/secrets";
    for (const auto& file : listSecretMocks(config, "/").files)
        if (file.first.contains("/secrets/"))
            folder = folderOf(file.first);
    const std::string name = formValue(values, nameField);
    return folder + "/" + (name.empty() ? "NAME" : labIdFromTitle(name)) + "-" + setting.example;
}

std::string findSettingProblem(const ServiceSetting& setting, const FormValues& values)
{
    const std::string value = formValue(values, setting.key);
    using enum ServiceSetting::Type;
    if (value.contains('\n'))
        return I18n::tr("Write it on one line.");
    if (setting.type == SecretFile && !value.empty() &&
        (!value.starts_with('/') || value.ends_with('/') || value.find_first_of(" '\"\\$`:") != std::string::npos))
        return I18n::tr("Never enter the secret itself. Name the file that will hold it, starting with a slash, or "
                        "leave this empty.");
    if (setting.type == PublicUrl && !value.empty()) {
        if (const auto url = parseUrl(value); !url || !url->scheme.starts_with("http") || url->host.empty())
            return I18n::tr("Enter a URL that starts with http:// or https://.");
        return redact::isSecretWebhookUrl(value)
            ? I18n::tr("This URL has a secret. Leave this field empty, so that it is read from a file.")
            : "";
    }
    if (setting.type == MailAddresses || setting.type == MailServer)
        return setting.type == MailServer ? findMailServerProblem(values) : findMailAddressProblem(value);
    long long number = 0;
    const bool isNumber =
        std::from_chars(value.data(), value.data() + value.size(), number).ptr == value.data() + value.size();
    return setting.type == Number && (!isNumber || number == 0)
        ? formatText(I18n::tr("Enter a number, such as %1."), {setting.example})
        : "";
}

void appendRoutingFields(std::vector<FormField>& out, const FormContext& context, const FormValues& values)
{
    const std::string routing = formValue(values, "routing"), matchers = formValue(values, "matchers");
    FormField mode{.key = "routing",
        .label = I18n::tr("Which alerts it gets"),
        .input = FormField::Input::Choice,
        .choices = {{"rest", I18n::tr("All that no other receiver takes")},
            {"instead", I18n::tr("Some, instead of the receivers below it")},
            {"as-well", I18n::tr("Some or all, as well as those below it")}}};
    if (readReceiver(context).at("routing") == "other")
        mode.choices.push_back({"other", I18n::tr("As the routes in the file say")});
    out.push_back(std::move(mode));
    if (routing != "instead" && routing != "as-well")
        return;
    const bool isMissing = matchers.empty() && routing == "instead";
    out.push_back({.key = "matchers",
        .label = I18n::tr("Alerts with these labels"),
        .placeholder = routing == "as-well" ? I18n::tr("all alerts") : R"(team="db")",
        .problem = isMissing ? I18n::tr(R"(Say which alerts it gets, such as team="db" or job="shop".)")
                             : findMatchersProblem(matchers)});
}

FormField makeSettingField(
    const FormContext& context, const ServiceSetting& setting, const FormValues& stored, const FormValues& values)
{
    FormField out{.key = setting.key, .label = I18n::tr(setting.label), .problem = findSettingProblem(setting, values)};
    const bool isElsewhere = stored.contains(setting.key) && stored.at(setting.key).empty() &&
        formValue(stored, "url").empty() && stored.at("service") == formValue(values, "service") &&
        isSettingUsed(setting, stored);
    if (setting.type != ServiceSetting::Type::SecretFile) {
        out.placeholder = setting.example;
        out.hint = setting.hint ? I18n::tr(setting.hint) : "";
    } else if (isElsewhere) {
        out.hint = I18n::tr("It stands in alertmanager.yml now. Name a file to replace it.");
    } else {
        out.placeholder = defaultSecretPath(loadMainConfig(context.server).value_or(yaml::Node()), setting, values);
        out.hint = context.design.origin == DesignOrigin::Deployment
            ? I18n::tr("Create this file for each Alertmanager. In a container, mount it, too.")
            : I18n::tr("You can leave this empty. The export tells you which file to create.");
    }
    return out;
}

std::vector<FormField> listReceiverFields(const FormContext& context, const FormValues& values)
{
    const ReceiverService* service = findService(formValue(values, "service"));
    const bool isHeartbeat = service && service->keyword == heartbeatService;
    std::vector<std::string> names;
    std::ranges::transform(readRoutesOf(context.server).receivers, std::back_inserter(names),
        [](const deploy::DeployedReceiver& receiver) { return receiver.name.value; });
    std::vector<FormField> out{{.key = nameField,
                                   .label = I18n::tr("Name"),
                                   .placeholder = "on-call",
                                   .problem = findNameProblem(formValue(values, nameField), context, names)},
        {.key = "service",
            .label = I18n::tr("Service"),
            .input = FormField::Input::Choice,
            .hint = isHeartbeat ? I18n::tr("It gets an alert that always fires, every 5 to 10 minutes. Let it call you "
                                           "after 15 minutes without one. It must accept POST.")
                                : I18n::tr("The lab simulates the service. Nothing leaves this machine.")}};
    for (const ReceiverService& entry : receiverServices())
        out.back().choices.push_back({std::string(entry.keyword), I18n::tr(entry.label)});
    const FormValues stored = readReceiver(context);
    if (stored.at("service") == "other")
        out.back().choices.push_back({"other", I18n::tr("Another service")});
    for (const ServiceSetting& setting : service ? service->settings : std::span<const ServiceSetting>()) {
        if (isSettingUsed(setting, values))
            out.push_back(makeSettingField(context, setting, stored, values));
        if (setting.type == ServiceSetting::Type::MailServer)
            out.push_back(makeMailTlsField(values));
    }
    if (!isHeartbeat)
        appendRoutingFields(out, context, values);
    return out;
}

/// Returns the value to write for a setting, which is empty if the setting is not needed.
std::string settingValue(const yaml::Node& config, const ServiceSetting& setting, const FormValues& values)
{
    const std::string value = formValue(values, setting.key);
    const bool needsDefault =
        setting.type == ServiceSetting::Type::SecretFile && value.empty() && isSettingUsed(setting, values);
    return needsDefault ? defaultSecretPath(config, setting, values) : value;
}

std::string formatIntegration(
    const yaml::Node& config, const ReceiverService& service, const FormValues& values, const std::string& indent)
{
    std::vector<std::string> lines;
    for (const ServiceSetting& setting : service.settings)
        if (const std::string value = settingValue(config, setting, values); !value.empty())
            lines.push_back(setting.key +
                (": " + (setting.type == ServiceSetting::Type::Number ? value : yaml::quoteScalar(value))));
    if (service.initialLines)
        std::ranges::copy(splitAt(service.initialLines, '\n'), std::back_inserter(lines));
    return indent + "- " + joined(lines, "\n" + indent + "  ") + "\n";
}

Status updateIntegration(
    edit::YamlEditor& file, const edit::YamlPath& integration, const ReceiverService& service, const FormChange& change)
{
    for (const ServiceSetting& setting : service.settings) {
        const bool isUsed = isSettingUsed(setting, change.after);
        if (!change.changes(setting.key) && isUsed == isSettingUsed(setting, change.before))
            continue;
        const std::string value = settingValue(file.root(), setting, change.after);
        // Of "url" and "url_file", or of a secret and its file, only one may stay.
        const bool isUrl = setting.type == ServiceSetting::Type::PublicUrl;
        const std::string rival = isUrl ? "url_file" : inlineKeyOf(setting);
        if (!value.empty() && rival != setting.key && file.at(integration / rival) &&
            !file.has(integration / setting.key))
            HALAB_TRY(file.replaceMember(integration / rival, setting.key, value, {}));
        else if (setting.type == ServiceSetting::Type::Number)
            HALAB_TRY(setYamlSource(file, integration, setting.key, value));
        else if (!isUrl || !value.empty())
            HALAB_TRY(setYamlText(file, integration, setting.key, value));
    }
    return {};
}

Status writeIntegration(edit::YamlEditor& file, const FormChange& change)
{
    const ReceiverService *service = findService(change.after.at("service")),
                          *former = findService(change.before.at("service"));
    if (change.isNew())
        return appendListItem(file, {"receivers"},
            "- name: " + yaml::quoteScalar(change.after.at(nameField)) + "\n  " + service->section + ":\n" +
                formatIntegration(file.root(), *service, change.after, "  "));
    const auto stored = findReceiverIn(file, change.name);
    if (!service || !stored)
        return {};
    const edit::YamlPath& receiver = stored->path;
    if (service == former && file.at(receiver / service->section / std::size_t{0}))
        return updateIntegration(file, receiver / service->section / std::size_t{0}, *service, change);
    // The form shows only the first integration, so the others stay.
    const auto& members = file.at(receiver)->members;
    const auto shown = std::ranges::find_if(members, [&](const yaml::Member& member) {
        return !member.value.items.empty() && (!former || member.key.scalar == former->section);
    });
    if (shown != members.end()) {
        const std::string section = shown->key.scalar;
        HALAB_TRY(shown->value.items.size() == 1 ? removeYamlKey(file, receiver, section)
                                                 : removeYamlItem(file, receiver / section / "0"));
    }
    return appendListItem(
        file, receiver / service->section, formatIntegration(file.root(), *service, change.after, {}));
}

/// Returns the name of the design's heartbeat alert. Adds one to each Prometheus if there is none.
Result<std::string> ensureHeartbeatRule(ClusterDesign& design)
{
    std::vector<std::string> names;
    for (const DesignedRule& rule : listAlertingRules(design.nodes)) {
        if (rule.isHeartbeat())
            return rule.alert();
        names.push_back(rule.alert());
    }
    std::string name = "Watchdog";
    while (std::ranges::contains(names, name))
        name.insert(0, "Pair");
    bool isAdded = false;
    for (NodeSpec& node : design.nodes)
        if (node.kind == NodeKind::Prometheus) {
            HALAB_TRY(appendAlertingRule(node, "- alert: " + name + "\n  expr: " + heartbeatExpression + "\n"));
            isAdded = true;
        }
    if (!isAdded)
        return fail(ErrorKind::InvalidInput, I18n::tr("A heartbeat comes from Prometheus. Add one first."));
    return name;
}

Result<ReceiverRouting> chooseRouting(ClusterDesign& design, const FormChange& change)
{
    if (change.after.at("service") != heartbeatService)
        return ReceiverRouting{
            .mode = ReceiverRouting::Mode(
                std::ranges::find(routingKeywords, change.after.at("routing")) - routingKeywords.begin()),
            .matchers = formValue(change.after, "matchers")};
    const auto alert = ensureHeartbeatRule(design);
    HALAB_TRY(alert);
    const auto memberCount = std::size_t(std::ranges::count(design.nodes, NodeKind::Alertmanager, &NodeSpec::kind));
    return ReceiverRouting{.mode = ReceiverRouting::Mode::Instead,
        .matchers = "alertname=\"" + *alert + '"',
        .routeSettings =
            "  group_interval: " + formatDuration(deploy::recommended::heartbeatGroupInterval(memberCount)) +
            "\n  repeat_interval: " + formatDuration(deploy::recommended::heartbeatRepeatInterval) + "\n"};
}

Status writeReceiver(ClusterDesign& design, NodeSpec* server, const FormChange& change)
{
    if (!openRoutedConfig(*server))
        return fail(ErrorKind::InvalidInput, I18n::tr("alertmanager.yml has no default receiver. Correct it first."));
    const bool changesRouting = change.after.at("service") == heartbeatService
        ? change.changes("service")
        : change.changes("routing") || change.changes("matchers");
    const auto routing = changesRouting ? chooseRouting(design, change) : ReceiverRouting();
    HALAB_TRY(routing);
    return editNodeConfig(*server, [&](edit::YamlEditor& file) -> Status {
        const std::string& name = change.after.at(nameField);
        HALAB_TRY(writeIntegration(file, change));
        if (!change.isNew() && change.changes(nameField))
            renameReceiver(file, change.name, name);
        const auto receiver = findReceiverIn(file, name);
        if (!receiver)
            return fail(ErrorKind::Unsupported, I18n::tr("HA Lab cannot rename this receiver. Rename it in the file."));
        const auto mail = receiver->path / "email_configs" / "0";
        if ((change.changes(mailTlsField) || change.changes("smarthost")) && file.at(mail))
            HALAB_TRY(writeMailTls(file, mail, change.after));
        return writeReceiverRouting(file, name, *routing,
            [&](const auto& matchers) { return findHeartbeatOfRoute(design, matchers).has_value(); });
    });
}

Status removeReceiver(ClusterDesign& design, NodeSpec& server, const std::string& name)
{
    std::optional<DesignedRule> heartbeat;
    HALAB_TRY(editNodeConfig(server, [&](edit::YamlEditor& file) {
        heartbeat = findHeartbeatOfReceiver(design, file, name);
        return removeReceiverWithRoutes(file, name);
    }));
    // Without its route, the alert would notify people.
    const auto hasReceiver = [&](const NodeSpec& node) {
        return node.kind == NodeKind::Alertmanager && std::ranges::contains(listReceivers(node), name);
    };
    if (!heartbeat || memberText(&heartbeat->node, "expr") != heartbeatExpression ||
        std::ranges::any_of(design.nodes, hasReceiver))
        return {};
    for (NodeSpec& node : design.nodes)
        if (const auto rule =
                node.kind == NodeKind::Prometheus ? findAlertingRule(node, heartbeat->name) : std::nullopt)
            HALAB_TRY(removeAlertingRule(node, *rule));
    return {};
}

} // namespace

const FormDefinition receiverForm{.kind = PartKind::Receiver,
    .keyword = "receiver",
    .serverKind = NodeKind::Alertmanager,
    .list = listReceivers,
    .read = readReceiver,
    .fields = listReceiverFields,
    .write = writeReceiver,
    .remove = removeReceiver};

} // namespace halab::lab
