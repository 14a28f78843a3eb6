// Keeps secrets out of exports. The redaction library finds them; this file knows which ones the servers can read from
// files.

#include "alertmanager/traits.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "deploy/sources/kubernetes/operator/operator_keys.h"
#include "export/configuration/disabled_settings.h"
#include "export/configuration/reasons.h"
#include "export/documents/markdown.h"
#include "export/plan.h"
#include "export/review/missing_values.h"
#include "redact/field.h"
#include "redact/messages.h"
#include "redact/patterns.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace halab::exports {

namespace {

/// Returns true if this release of Alertmanager can read the setting `key` from a file, as with api_key_file for
/// api_key.
bool alertmanagerHasFileVariant(std::string_view key, const ExportRelease& release)
{
    static constexpr auto inAllReleases = std::to_array<std::string_view>({"api_key", "api_url", "bearer_token", "ca",
        "cert", "chat_id", "client_secret", "credentials", "password", "routing_key", "service_key", "username"});
    static constexpr auto inLaterReleases =
        std::to_array<std::string_view>({"client_certificate_key", "token", "token_id", "url", "user_key"});
    const auto isSuffix = [&](std::string_view suffix) {
        return key == suffix || key.ends_with("_" + std::string(suffix));
    };
    const int since = key.ends_with("webhook_url") ? alertmanager::v0_28 : alertmanager::v0_26;
    return key == "key" || std::ranges::any_of(inAllReleases, isSuffix) ||
        (release.number() >= since && std::ranges::any_of(inLaterReleases, isSuffix));
}

/// Returns true if the secret setting `key` has a KEY_file alternative in every Prometheus release. `parent` is the
/// enclosing YAML key, such as basic_auth. The secrets without such an alternative are vendor-specific options, either
/// of service discovery or of remote write.
bool prometheusHasFileVariant(std::string_view key, std::string_view parent)
{
    constexpr auto known = std::to_array<std::pair<std::string_view, std::string_view>>({{"basic_auth", "password"},
        {"authorization", "credentials"}, {"oauth2", "client_secret"}, {"tls_config", "key"},
        {"tls_server_config", "key"}, {"marathon_sd_configs", "auth_token"}, {"scaleway_sd_configs", "secret_key"}});
    return key == "bearer_token" || std::ranges::contains(known, std::pair(parent, key));
}

struct SecretSetting {
    deploy::YamlPath path;
    std::string value;
    /// True if the setting already names a file, as password_file does. `value` is then a path instead of the secret.
    bool isFile = false;
};

/// The folder with a pod's service account credentials. Kubernetes mounts it into each pod automatically.
constexpr std::string_view serviceAccountSecretsPath = "/var/run/secrets/kubernetes.io/";

/// Returns the last mapping key in `path`, ignoring list indexes. With `levelsUp` = 1, returns the parent key, and so
/// on. Returns an empty string if there is no such key.
std::string mappingKeyOf(const deploy::YamlPath& path, std::size_t levelsUp = 0)
{
    const auto isNumber = [](const std::string& segment) {
        return segment.find_first_not_of("0123456789") == std::string::npos;
    };
    for (std::size_t i = path.size(); i > 0; --i)
        if (!isNumber(path[i - 1]) && levelsUp-- == 0)
            return path[i - 1];
    return {};
}

/// Returns true for configuration keys such as `ca_file`. Their files are not secret, but the export does not include
/// them.
bool isNonSecretFileKey(std::string_view key)
{
    constexpr auto known =
        std::to_array<std::string_view>({"ca_file", "client_ca_file", "cert_file", "username_file", "chat_id_file"});
    return std::ranges::contains(known, key);
}

/// Collects the settings whose entire value is a secret, and the `_file` settings for credentials and certificates.
/// Skips aliases and anchored values, because other settings may share them. redactRemainingSecrets() handles those
/// later.
void collectSecretSettings(const deploy::YamlEditor& file, const yaml::Node& node, const deploy::YamlPath& path,
    const redact::ConfigField& field, std::vector<SecretSetting>& out)
{
    if (node.anchorLine != 0 || !field.holdsSettings())
        return;
    for (std::size_t i = 0; i < node.items.size(); ++i)
        collectSecretSettings(file, node.items[i], path / i, field, out);
    for (const auto& [name, value] : node.members) {
        const std::string& key = name.scalar;
        if (name.part != 0)
            continue;
        if (value.kind != yaml::Node::Kind::Scalar) {
            collectSecretSettings(file, value, path / key, field.child(key), out);
            continue;
        }
        const bool isFile = key.ends_with("_file") && !value.scalar.starts_with(serviceAccountSecretsPath);
        const auto setting = field.child(isFile ? key.substr(0, key.size() - 5) : key);
        const bool isSecret =
            setting.isSecret(value.scalar, redact::RedactionScope::Recognized) || (isFile && isNonSecretFileKey(key));
        if (isSecret && !value.scalar.empty() && value.anchorLine == 0 && !file.hasAnchor(value))
            out.push_back({.path = path / key, .value = value.scalar, .isFile = isFile});
    }
}

/// Returns the placeholder for a secret. For URL settings it is a URL, so that the servers accept the file.
std::string placeholderFor(const std::string& key)
{
    return key.ends_with("url") ? "https://" + std::string(secretPlaceholder) + "/" : std::string(secretPlaceholder);
}

/// Returns a receiver's name in ASCII, which the keys of a Kubernetes Secret need. Names in other scripts are told
/// apart by a hash, which stays the same in a later export.
std::string spellReceiverName(std::string name)
{
    constexpr std::size_t hashLength = 6;
    if (std::ranges::any_of(name, [](unsigned char c) { return c > 0x7F; })) {
        const std::string words = joined(redact::splitWords(name), "-");
        return (words.empty() ? "receiver" : words) + "-" + sha256Hex(name).substr(0, hashLength);
    }
    std::ranges::replace_if(name, std::not_fn(redact::isAlphanumeric), '-');
    return name;
}

/// Returns the name of the file that holds `secret` in the export. The name is the setting's YAML key. For a receiver's
/// setting, the receiver's name is prepended: "pager-routing_key".
std::string secretFileName(const deploy::YamlEditor& file, const SecretSetting& secret)
{
    const bool isOfReceiver = secret.path.size() > 2 && secret.path.front() == "receivers";
    const std::string name = isOfReceiver ? memberText(file.at({"receivers", secret.path[1]}), "name") : "";
    return name.empty() ? secret.path.back() : spellReceiverName(name) + "-" + secret.path.back();
}

/// Returns a text such as "the `routing_key` of the receiver `pager`".
std::string describeSecret(const deploy::YamlEditor& file, const SecretSetting& secret, const std::string& key)
{
    std::string out = key.ends_with("url") ? "the URL (" + markdownCode(key) + ")" : "the " + markdownCode(key);
    if (secret.path.size() < 3)
        return out;
    const yaml::Node* owner = file.at({secret.path[0], secret.path[1]});
    if (secret.path.front() == "receivers")
        return out + " of the receiver " + markdownCode(memberText(owner, "name"));
    if (secret.path.front() == "scrape_configs")
        return out + " of the job " + markdownCode(memberText(owner, "job_name"));
    return out + " of " + markdownCode(secret.path.front());
}

/// Returns true if a receiver's URL can be exported as it is. The URL must contain no recognized secret. It must also
/// point to the lab's receiver, to another service in the deployment, or to a public API such as Slack's (an `api_url`
/// with a path under /api/).
bool isPublicUrl(const ExportPlan& plan, const SecretSetting& secret)
{
    const auto url = parseUrl(secret.value);
    const std::string& key = secret.path.back();
    if (!url)
        return false;
    const bool isInternalService =
        isLabReceiverUrl(plan, secret.value) || std::ranges::contains(plan.otherServiceNames, url->host);
    return (key == "url" ? isInternalService : key.ends_with("api_url") && url->path.starts_with("/api/")) &&
        !redact::isSecretWebhookUrl(secret.value);
}

/// Returns whether the exported server can read the secret from a file.
bool canReadSecretFromFile(const SecretSetting& secret, const std::string& key, const ExportRelease& release)
{
    if (release.kind == deploy::ServerKind::Prometheus)
        return secret.isFile || prometheusHasFileVariant(key, mappingKeyOf(secret.path, 1));
    return (secret.isFile && release.number() >= alertmanager::v0_26) || alertmanagerHasFileVariant(key, release);
}

/// Returns what stands for the secret file `name` in the setting `key`, until the installation inserts its content.
std::string dummyFor(const std::string& key, const std::string& name)
{
    return key.ends_with("url") ? "https://" + name + ".invalid/" : "<" + name + ">";
}

/// Returns the name of the secret file for which `url` stands, or an empty string if it is no result of dummyFor().
std::string nameInDummy(const std::string& url)
{
    const auto parsed = parseUrl(url);
    const std::string name = parsed ? parsed->host.substr(0, parsed->host.rfind('.')) : std::string();
    return url == dummyFor("url", name) ? name : std::string();
}

/// Returns the folder in the export for the secret files of a program, or of one server.
std::string exportedSecretsFolder(deploy::ServerKind kind, const std::string& ownFolder)
{
    return std::string(exportSecretsFolder) + (ownFolder.empty() ? programName(kind) : ownFolder) + "/";
}

/// Returns `name` as a file name that `folder` does not have yet, and reserves it.
std::string claimSecretName(ExportPlan& plan, const std::string& folder, std::string name)
{
    std::ranges::replace_if(
        name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '.' && c != '_'; }, '-');
    const std::string stem = name;
    for (int n = 2; !plan.secretPaths.insert(folder + name).second; ++n)
        name = stem + "-" + std::to_string(n);
    return name;
}

/// Returns true if moveSecretsToFiles() must leave the setting alone. connectWebhooks() writes the given URLs.
bool staysInPlace(const ExportPlan& plan, const SecretSetting& secret)
{
    const ExportOptions& options = *plan.options;
    return isPublicUrl(plan, secret) || isEarlierUrl(options.earlier.notificationUrl, secret.value) ||
        isEarlierUrl(options.earlier.heartbeatUrl, secret.value) ||
        (!secret.isFile && options.ownersValues.contains(secret.value) && !secret.value.starts_with('<') &&
            nameInDummy(secret.value).empty());
}

/// Replaces the secret with a dummy, over which `helm --set-file` writes the content of a secret file.
Status passSecretThroughHelm(deploy::YamlEditor& file, ExportPlan& plan, const SecretSetting& secret,
    const std::string& key, const std::string& description)
{
    requestSecretFile(plan, deploy::ServerKind::Alertmanager, {}, secretFileName(file, secret), description);
    MissingValue& value = plan.missingValues.back();
    value.text = dummyFor(key, std::string(fileNameOf(value.name)));
    std::string path = "alertmanager.config";
    for (const std::string& segment : deploy::YamlPath(secret.path.begin(), secret.path.end() - 1) / key)
        path += segment.find_first_not_of("0123456789") == std::string::npos ? "[" + segment + "]" : "." + segment;
    plan.secretChartValues[path] = value.name;
    return file.replaceMember(secret.path, key, value.text, reasons::secret);
}

} // namespace

void redactFlags(deploy::Deployment& deployment, redact::Redactor& redactor)
{
    for (deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other)
            for (deploy::ServerFlag& flag : server.flags)
                flag.value.value = redactor.redactValue(server.name, flag.name, flag.value.value);
}

void redactRemainingSecrets(deploy::AnnotatedLines& lines, ExportPlan& plan, const std::string& path)
{
    auto redacted = deploy::splitLines(plan.redactor.redactFile(path, deploy::textOf(lines)));
    redacted.resize(lines.size());
    // HA Lab's own text stays, unless it repeats a secret of the user, such as the password of a proxy.
    const auto isAdded = [](const auto& line) { return line.origin == deploy::AnnotatedLine::Origin::Added; };
    auto usersLines = lines;
    std::erase_if(usersLines, isAdded);
    std::optional<redact::SecretSet> usersSecrets;
    const auto repeatsSecret = [&](const std::string& text) {
        if (!usersSecrets)
            usersSecrets = redact::findSecretsInFiles({{path, deploy::textOf(usersLines)}});
        return usersSecrets->replaceIn(text) != text;
    };
    for (std::size_t i = 0; i < lines.size(); ++i) {
        deploy::AnnotatedLine& line = lines[i];
        if (redacted[i] == line.text || (isAdded(line) && !repeatsSecret(line.text)))
            continue;
        changeLine(line, std::move(redacted[i]), reasons::secret);
    }
}

std::string requestSecretFile(ExportPlan& plan, deploy::ServerKind kind, const std::string& ownFolder, std::string name,
    const std::string& content)
{
    const std::string folder = exportedSecretsFolder(kind, ownFolder);
    name = claimSecretName(plan, folder, std::move(name));
    plan.groupOf(kind).secretFiles.push_back(name);
    plan.missingValues.push_back({.kind = MissingValue::Kind::SecretFile,
        .name = folder + name,
        .text = plan.platform.secretsFolderOf(kind) + name,
        .instruction = "Create " + markdownCode(folder + name) + " with " + content + "."});
    return plan.missingValues.back().text;
}

std::string storeIfSecret(
    ExportPlan& plan, const std::string& ownFolder, const std::string& name, const std::string& url)
{
    if (!isSecretFilePath(url) && plan.redactor.redactValue(name, "webhook_url", url) == url)
        return {};
    const std::string folder = exportedSecretsFolder(deploy::ServerKind::Alertmanager, ownFolder);
    for (const GivenSecret& secret : plan.givenSecrets)
        if (secret.url == url && secret.path.starts_with(folder))
            return secret.reference;
    const std::string file = claimSecretName(plan, folder, name);
    plan.alertmanager.secretFiles.push_back(file);
    plan.givenSecrets.push_back({.path = folder + file,
        .url = url,
        .reference = alertmanagerHasFileVariant("url", plan.alertmanager.release)
            ? plan.platform.secretsFolderOf(deploy::ServerKind::Alertmanager) + file
            : dummyFor("url", file)});
    if (isSecretFilePath(url))
        plan.missingValues.push_back({.kind = MissingValue::Kind::SecretFile,
            .name = folder + file,
            .text = plan.givenSecrets.back().reference,
            .instruction =
                "Create " + markdownCode(folder + file) + " with the secret URL that was given for this export."});
    return plan.givenSecrets.back().reference;
}

bool isEarlierUrl(const std::string& earlierUrl, const std::string& value)
{
    if (!isSecretFilePath(earlierUrl))
        return !earlierUrl.empty() && value == earlierUrl;
    return fileNameOf(earlierUrl) == (value.starts_with('/') ? std::string(fileNameOf(value)) : nameInDummy(value));
}

Status moveSecretsToFiles(
    deploy::YamlEditor& file, ExportPlan& plan, deploy::ServerKind kind, const std::string& ownFolder)
{
    std::vector<SecretSetting> secrets;
    collectSecretSettings(file, file.root(), {}, {}, secrets);
    std::map<std::string, std::string> moved; // original path or password -> exported path
    std::vector<deploy::YamlEditor::MemberReplacement> references;
    for (const SecretSetting& secret : secrets) {
        if (staysInPlace(plan, secret))
            continue;
        if (!secret.isFile) // people note the previous password next to the current one
            file.removeCommentAfter(secret.path, reasons::secret);
        const std::string key =
            secret.isFile ? secret.path.back().substr(0, secret.path.back().size() - 5) : mappingKeyOf(secret.path);
        const std::string description = describeSecret(file, secret, key);
        // An older operator may be in the cluster, so only a key that the input has may rely on the chart's own.
        const auto release =
            secret.isFile ? deploy::kubernetes::OperatorRelease::Current : deploy::kubernetes::OperatorRelease::Oldest;
        if (plan.platform.isForChart() && kind == deploy::ServerKind::Alertmanager &&
            deploy::kubernetes::isRefusedByOperator(mappingKeyOf(secret.path, 1), key + "_file", release)) {
            HALAB_TRY(passSecretThroughHelm(file, plan, secret, key, description));
            continue;
        }
        const bool canUseFile = canReadSecretFromFile(secret, key, plan.groupOf(kind).release);
        const std::string insertedName =
            secret.isFile ? std::string(fileNameOf(secret.value)) : nameInDummy(secret.value);
        if (!canUseFile) {
            std::string text = placeholderFor(key);
            if (plan.platform.isForDebian && key.ends_with("url") && !insertedName.empty()) {
                // apply.sh puts the content of the file in place of the dummy.
                const std::string path = requestSecretFile(plan, kind, ownFolder, insertedName, description);
                text = plan.missingValues.back().text = dummyFor(key, std::string(fileNameOf(path)));
            }
            HALAB_TRY(secret.isFile ? file.replaceMember(secret.path, key, text, reasons::secret)
                                    : file.replace(secret.path, text, reasons::secret));
            continue;
        }
        const bool keepsOriginalPath =
            plan.platform.isForDebian && secret.value.starts_with('/') && !secret.value.contains("/secrets/");
        if (secret.isFile && keepsOriginalPath) { // on a machine, the existing path remains valid
            addMissingValue(plan.missingValues,
                {.kind = MissingValue::Kind::SecretFile,
                    .name = secret.value,
                    .text = secret.value,
                    .instruction = "Each machine needs " + markdownCode(secret.value) + " with " + description + "."});
            continue;
        }
        // The jobs that scrape the servers repeat the password with which Prometheus sends alerts.
        std::string& path =
            moved[secret.isFile || kind == deploy::ServerKind::Prometheus ? secret.value : joined(secret.path)];
        if (path.empty())
            path = requestSecretFile(plan, kind, ownFolder,
                secret.isFile ? std::string(fileNameOf(secret.value)) : secretFileName(file, secret), description);
        if (path != secret.value)
            references.push_back({.scalar = secret.path, .key = key + "_file", .value = path});
    }
    return file.replaceMembers(references, reasons::secret);
}

} // namespace halab::exports
