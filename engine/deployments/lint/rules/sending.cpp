#include "lint/rules/sending.h"

#include "alertmanager/notify/templates.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "deploy/setups.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <set>

namespace halab::lint {

namespace {

/// Returns the names in actions such as {{ template "name" . }}, for one `keyword`.
std::set<std::string> findTemplateNames(std::string_view text, const std::string& keyword)
{
    static const Regex action = *Regex::compile(R"(^\{\{-?\s*(\w+)\s*["`]([^"`\\\n]+)["`])");
    std::set<std::string> out;
    for (auto at = text.find("{{"); at != std::string_view::npos; at = text.find("{{", at + 2))
        if (std::string words;
            action.expandFirst(text.substr(at), "${1} ${2}", words) && words.starts_with(keyword + " "))
            out.insert(words.substr(keyword.size() + 1));
    return out;
}

void collectTemplateUses(const yaml::Node& root, const std::string& file, std::vector<deploy::SourceValue>& out)
{
    yaml::forEachNode(root, [&](const yaml::Node& node) {
        for (const std::string& name : findTemplateNames(node.scalar, "template"))
            if (!findTemplateNames(node.scalar, "define").contains(name))
                out.push_back({.value = name, .location = deploy::locationOf(node, file)});
    });
}

void checkTemplateUndefined(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (server.alertmanager && !view.deployment().isRunning && wereAllTemplatesRead(server))
            for (const deploy::SourceValue& name : findUndefinedTemplates(server))
                report.add(
                    {&server}, name.location, formatText(I18n::tr("The template “%1” is not defined."), {name.value}));
}

/// Returns the URL to which an integration connects. That of mail is made from its smarthost.
deploy::SourceValue findDestination(const deploy::DeployedServer& server, const deploy::DeployedReceiver& receiver,
    const deploy::DeployedIntegration& integration)
{
    const deploy::ServerFile* file = deploy::configurationFile(server);
    if (integration.type != "email" || file == nullptr || !file->document.root)
        return integration.url;
    std::string host = yaml::memberText(file->document.root->find("global"), "smtp_smarthost");
    for (const yaml::Node& entry : yaml::itemsOf(yaml::nodeAt(*file->document.root, receiver.path), "email_configs"))
        if (entry.line == integration.location.line && entry.column == integration.location.column &&
            yaml::memberOf(&entry, "smarthost") != nullptr)
            host = yaml::memberText(&entry, "smarthost");
    return {.value = "http://" + host, .location = integration.location};
}

void checkReceiverOnLocalhost(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.alertmanager || view.deployment().isRunning || !hasOwnNetwork(server))
            continue;
        for (const deploy::DeployedReceiver& receiver : server.alertmanager->receivers)
            for (const deploy::DeployedIntegration& integration : receiver.integrations) {
                const deploy::SourceValue destination = findDestination(server, receiver, integration);
                if (const auto url = parseUrl(destination.value); url && isLoopback(url->host) &&
                    view.resolveAddress(server,
                            {.value = "localhost:" + std::to_string(url->portOrDefault()), .location = {}},
                            deploy::ServerKind::Other)
                        .resolvesToNothing())
                    report.add({&server}, destination.location,
                        formatText(I18n::tr("The receiver %1 is at localhost, which is Alertmanager's own container."),
                            {receiver.name.value}));
            }
    }
}

void collectSecretPaths(const yaml::Node& node, const std::string& file, std::vector<deploy::SourceValue>& out)
{
    for (const yaml::Node& item : node.items)
        collectSecretPaths(item, file, out);
    for (const auto& [key, value] : node.members) {
        // The certificates of the image's system are not among the server's files.
        if (key.scalar.ends_with("_file") && key.scalar != "ca_file" && value.scalar.starts_with('/'))
            out.push_back(deploy::scalarOf(&value, file));
        collectSecretPaths(value, file, out);
    }
}

/// Returns true if no mount can hold `path`. A mounted folder may hold files that the repository leaves out.
bool isOutsideAllMounts(const deploy::DeployedServer& server, const std::string& path)
{
    if (server.isOperatorManaged) {
        const yaml::Node* spec = server.platform.operatorSpec.get();
        const std::string folder = "/etc/alertmanager/secrets/";
        const auto holdsPath = [&](const yaml::Node& secret) {
            return deploy::isTemplate(secret.scalar) || path.starts_with(folder + secret.scalar + "/");
        };
        return path.starts_with(folder) && std::ranges::none_of(yaml::itemsOf(spec, "secrets"), holdsPath) &&
            yaml::itemsOf(spec, "volumeMounts").empty() && yaml::itemsOf(spec, "containers").empty();
    }
    const auto mayHoldPath = [&](const deploy::ServerFile& file) {
        return (path + "/").starts_with(file.path + "/") ||
            (!file.isMountedAlone && path.starts_with(folderOf(file.path) + "/")) ||
            (!file.isMountedAlone && file.path.starts_with(folderOf(path) + "/"));
    };
    return server.syntax == deploy::ServerSyntax::Compose && server.areFilesKnown &&
        !path.starts_with(server.storage.path + "/") && std::ranges::none_of(server.files, mayHoldPath);
}

void checkSecretNotMounted(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const deploy::ServerFile* file = server.alertmanager ? deploy::configurationFile(server) : nullptr;
        if (file == nullptr || !file->document.root || view.deployment().isRunning)
            continue;
        std::vector<deploy::SourceValue> paths;
        collectSecretPaths(*file->document.root, file->document.location.file, paths);
        for (const deploy::SourceValue& path : paths)
            if (path.known && isOutsideAllMounts(server, path.value))
                report.add({&server}, path.location,
                    formatText(I18n::tr("Nothing mounts %1 into Alertmanager, so the notifications that need it fail."),
                        {path.value}));
    }
}

void checkMailNeedsTlsTwice(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const deploy::ServerFile* file = server.alertmanager ? deploy::configurationFile(server) : nullptr;
        if (file == nullptr || !file->document.root || !server.version || server.version->major != 0)
            continue;
        for (const MailIntegration& mail : findMailsWithDoubleTls(*file->document.root, server.version->minor))
            report.add({&server}, deploy::locationOf(*mail.smarthost, file->document.location.file),
                I18n::tr("Before 0.31, Alertmanager sends no mail to port 465 unless require_tls is false."));
    }
}

} // namespace

std::vector<MailIntegration> findMailsWithDoubleTls(const yaml::Node& config, int release)
{
    std::vector<MailIntegration> out;
    yaml::Complaints ignored{std::string()};
    const auto& receivers = yaml::itemsOf(yaml::memberOf(&config, "receivers"));
    for (std::size_t i = 0; release < alertmanager::v0_31 && i < receivers.size(); ++i) {
        const auto& mails = yaml::itemsOf(yaml::memberOf(&receivers[i], "email_configs"));
        for (std::size_t k = 0; k < mails.size(); ++k) {
            const auto setting = [&](const std::string& key) {
                const yaml::Node* own = yaml::memberOf(&mails[k], key);
                return own != nullptr ? own : yaml::memberOf(yaml::memberOf(&config, "global"), "smtp_" + key);
            };
            const yaml::Node *smarthost = setting("smarthost"), *requiresTls = setting("require_tls");
            if (smarthost != nullptr && smarthost->scalar.ends_with(":465") &&
                (requiresTls == nullptr || yaml::toBool(*requiresTls, ignored).value_or(false)))
                out.push_back({.receiver = i, .index = k, .smarthost = smarthost});
        }
    }
    return out;
}

const deploy::DeployedServer* findServerAt(
    const DeploymentView& view, const deploy::DeployedServer& from, const std::string& host, int port)
{
    const auto reach = view.resolveAddress(
        from, {.value = host + ":" + std::to_string(port), .location = {}}, deploy::ServerKind::Other);
    return reach.reach == AddressReach::WebSocket && reach.servers.size() == 1 ? reach.servers.front() : nullptr;
}

std::vector<deploy::SourceValue> findUndefinedTemplates(const deploy::DeployedServer& alertmanager)
{
    const deploy::ServerFile* file = deploy::configurationFile(alertmanager);
    std::vector<deploy::SourceValue> out;
    if (const auto* receivers = file == nullptr ? nullptr : yaml::memberOf(file->document.root.get(), "receivers"))
        collectTemplateUses(*receivers, file->document.location.file, out);
    if (file == nullptr || out.empty())
        return out;
    std::set<std::string> defined;
    for (const deploy::SourceDocument* document : deploy::referencedDocuments(alertmanager, *file, "templates")) {
        defined.emplace(fileNameOf(document->location.file));
        for (const char* keyword : {"define", "block"})
            defined.merge(findTemplateNames(document->text, keyword));
    }
    const auto defaults = halab::alertmanager::Templates::defaults({.traits = halab::alertmanager::newestRelease()});
    std::erase_if(out, [&](const deploy::SourceValue& name) {
        const auto expanded = defaults->text("{{ template \"" + name.value + "\" }}", {});
        return defined.contains(name.value) || expanded || !expanded.error().message.ends_with("not defined");
    });
    return out;
}

bool wereAllTemplatesRead(const deploy::DeployedServer& alertmanager)
{
    const deploy::ServerFile* file = deploy::configurationFile(alertmanager);
    if (file == nullptr)
        return false;
    const auto documents = deploy::referencedDocuments(alertmanager, *file, "templates");
    return documents.size() >= yaml::itemsOf(yaml::memberOf(file->document.root.get(), "templates")).size() &&
        std::ranges::all_of(documents, &deploy::SourceDocument::known) &&
        (alertmanager.operatorGeneratedFiles.empty() || !documents.empty());
}

const LintRule templateUndefined{
    .id = "template-undefined",
    .severity = Severity::Warning,
    .description = "A receiver uses a template that neither Alertmanager nor a file under templates defines.",
    .consequence = "Alertmanager starts, and then gives up each notification of this integration.",
    .fix = I18n::trNoop("Correct the name, or define the template in a file that is listed under templates."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkTemplateUndefined,
};

const LintRule secretNotMounted{
    .id = "secret-not-mounted",
    .severity = Severity::Warning,
    .description = "A key such as routing_key_file names a path that no mount of the Compose service covers, or a "
                   "Secret that the Alertmanager resource does not list.",
    .consequence =
        "Alertmanager starts, because it reads the file only when it notifies. Each such notification fails.",
    .fix = I18n::trNoop("Mount the file. With the operator, list its Secret under secrets in the Alertmanager's spec."),
    .evidence = "https://prometheus.io/docs/alerting/latest/configuration/",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkSecretNotMounted,
    .lossHeadline = I18n::trNoop("A receiver cannot be reached. The other results assume that it can."),
};

const LintRule mailNeedsTlsTwice{
    .id = "mail-needs-tls-twice",
    .severity = Severity::Warning,
    .description = "An Alertmanager before 0.31 sends mail to port 465, and require_tls is not false.",
    .consequence = "It connects with TLS, and then demands STARTTLS inside that connection. No mail is sent.",
    .fix = I18n::trNoop("Set require_tls to false. On port 465, the connection is encrypted anyway."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkMailNeedsTlsTwice,
    .lossHeadline = I18n::trNoop("A receiver cannot be reached. The other results assume that it can."),
};

const LintRule receiverOnLocalhost{
    .id = "receiver-on-localhost",
    .severity = Severity::Warning,
    .description =
        "Alertmanager runs in a container with its own network, and a webhook or the mail server is at localhost.",
    .consequence = "Nothing else listens in that container, so each notification fails.",
    .fix = I18n::trNoop("Use the name of the receiver's container, or the address of its machine."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanagerYml, needs::alertmanagerNetwork}),
    .check = checkReceiverOnLocalhost,
    .lossHeadline = I18n::trNoop("A receiver cannot be reached. The other results assume that it can."),
};

} // namespace halab::lint
