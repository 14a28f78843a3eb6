// Keeps secrets out of exports. The redaction library finds them; this file knows which ones the servers can read from
// files.

#include "base/text.h"
#include "base/url.h"
#include "export/plan.h"
#include "export/reasons.h"
#include "redact/field.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy {

namespace secrets_detail {

/// Returns whether Alertmanager has the setting KEY_file. Debian 12 has Alertmanager 0.25.
bool hasFileInAlertmanager(std::string_view key, bool isForDebian)
{
    static constexpr auto inDebian = std::to_array<std::string_view>({"api_key", "api_url", "bearer_token", "ca",
        "cert", "chat_id", "client_secret", "credentials", "password", "routing_key", "service_key", "username"});
    static constexpr auto later =
        std::to_array<std::string_view>({"client_certificate_key", "token", "token_id", "url", "user_key"});
    const auto isSuffix = [&](std::string_view suffix) {
        return key == suffix || key.ends_with("_" + std::string(suffix));
    };
    return key == "key" || std::ranges::any_of(inDebian, isSuffix) ||
        (!isForDebian && std::ranges::any_of(later, isSuffix));
}

/// Returns whether all Prometheus releases have the setting KEY_file under `parent`. The other secrets belong to
/// vendor-specific discovery and remote write settings.
bool hasFileInPrometheus(std::string_view key, std::string_view parent)
{
    constexpr auto known = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{"basic_auth", "password"}, {"authorization", "credentials"}, {"oauth2", "client_secret"},
            {"tls_config", "key"}, {"marathon_sd_configs", "auth_token"}, {"scaleway_sd_configs", "secret_key"}});
    return key == "bearer_token" || std::ranges::find(known, std::pair(parent, key)) != known.end();
}

struct Secret {
    YamlPath path;
    std::string value;
    bool isFile = false; ///< The setting is already a KEY_file, and `value` is a path.
};

/// Kubernetes mounts this folder into each pod itself.
constexpr std::string_view ofPods = "/var/run/secrets/kubernetes.io/";

/// Returns the last key of `path`, or the one `levelsUp` above it, skipping list indexes. Empty if there is none.
std::string keyOf(const YamlPath& path, std::size_t above = 0)
{
    const auto isNumber = [](const std::string& one) {
        return one.find_first_not_of("0123456789") == std::string::npos;
    };
    for (std::size_t i = path.size(); i > 0; --i)
        if (!isNumber(path[i - 1]) && above-- == 0)
            return path[i - 1];
    return {};
}

/// Returns whether `key` names a file that is not secret, but is not exported with the configuration either.
bool namesOtherFile(std::string_view key)
{
    constexpr auto known = std::to_array<std::string_view>({"ca_file", "cert_file", "username_file", "chat_id_file"});
    return std::ranges::find(known, key) != known.end();
}

/// Collects the settings that are secret as a whole or name a file. Aliases and anchored values stay where they are,
/// because other settings may share them; redactRemainingSecrets() replaces them.
void collect(const EditedYaml& file, const yaml::Node& node, const YamlPath& path, const redact::Field& field,
    std::vector<Secret>& out)
{
    if (node.anchorLine != 0 || !field.holdsSettings())
        return;
    for (std::size_t i = 0; i < node.items.size(); ++i)
        collect(file, node.items[i], path / i, field, out);
    for (const auto& [name, value] : node.members) {
        const std::string& key = name.scalar;
        if (name.part != 0)
            continue;
        if (value.kind != yaml::Node::Kind::Scalar) {
            collect(file, value, path / key, field.child(key), out);
            continue;
        }
        const bool isFile = key.ends_with("_file") && !value.scalar.starts_with(ofPods);
        const auto setting = field.child(isFile ? key.substr(0, key.size() - 5) : key);
        const bool isSecret =
            setting.isSecret(value.scalar, redact::Scope::Recognized) || (isFile && namesOtherFile(key));
        if (isSecret && !value.scalar.empty() && value.anchorLine == 0 && !file.hasAnchor(value))
            out.push_back({.path = path / key, .value = value.scalar, .isFile = isFile});
    }
}

/// Returns the placeholder for a secret. For URL settings it is a URL, so that the servers accept the file.
std::string placeholderFor(const std::string& key)
{
    return key.ends_with("url") ? "https://" + std::string(replaceMe) + "/" : std::string(replaceMe);
}

/// Returns the secret's key, prefixed with the receiver's name if it belongs to one: "pager-routing_key".
std::string nameFor(const EditedYaml& file, const Secret& secret)
{
    std::string name;
    if (secret.path.size() > 2 && secret.path.front() == "receivers")
        if (const yaml::Node* receiver = file.at({"receivers", secret.path[1], "name"}))
            for (const char c : receiver->scalar)
                name += (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ? c : '-';
    return name.empty() ? secret.path.back() : name + "-" + secret.path.back();
}

std::string inTicks(const std::string& word) { return "`" + word + "`"; }

/// Returns whether a webhook's URL has no secret and should stay readable: that of Slack's public API, of the lab's
/// receiver, or of another service in the deployment.
bool isPublicUrl(const Plan& plan, const Secret& secret)
{
    const auto url = parseUrl(secret.value);
    const std::string& key = secret.path.back();
    if (!url)
        return false;
    const bool isNeighbour = isReceiver(plan, secret.value) || std::ranges::count(plan.neighbours, url->host) > 0;
    return (key == "url" ? isNeighbour : key.ends_with("api_url") && url->path.starts_with("/api/")) &&
        redact::Redactor({.scope = redact::Scope::Recognized}).redactValue({}, "webhook_url", secret.value) ==
        secret.value;
}

/// Returns whether the exported server can read the secret from a file.
bool hasFile(const Secret& secret, const std::string& key, Kind kind, bool isForDebian)
{
    if (kind == Kind::Prometheus)
        return secret.isFile || hasFileInPrometheus(key, keyOf(secret.path, 1));
    return (secret.isFile && !isForDebian) || hasFileInAlertmanager(key, isForDebian);
}

/// Returns a note for the user about a line in which the placeholder replaced a secret.
std::string describePlaceholder(const std::string& line, const std::string& where)
{
    constexpr std::size_t maxQuotedLength = 120;
    const auto text = trimSpace(line);
    if (text.starts_with('#') || text.find(" #") < text.find(replaceMe))
        return "A comment of " + where + ": a secret was removed from it.";
    const bool isQuotable = text.size() <= maxQuotedLength && text.find('`') == std::string::npos;
    return (isQuotable ? inTicks(text) : "A value") + " in " + where + ": write the secret in place of " +
        std::string(replaceMe) + ".";
}

} // namespace secrets_detail

std::set<std::string> redactFlags(Deployment& deployment, redact::Redactor& redactor)
{
    std::set<std::string> descriptions;
    for (Server& server : deployment.servers) {
        if (server.kind == Kind::Other)
            continue;
        for (Flag& flag : server.flags) {
            flag.value.value = redactor.redactValue(server.name, flag.name, flag.value.value);
            if (flag.value.value.find(replaceMe) != std::string::npos)
                descriptions.insert(
                    "`--" + flag.name + "`: write the secret in place of " + std::string(replaceMe) + ".");
        }
    }
    return descriptions;
}

void redactRemainingSecrets(Lines& lines, Plan& plan, const std::string& where)
{
    auto redacted = splitLines(plan.redactor.redactFile(where, textOf(lines)));
    redacted.resize(lines.size());
    for (std::size_t i = 0; i < lines.size(); ++i) {
        Line& line = lines[i];
        if (line.origin == Line::Origin::Added || line.reason.says == reasons::notifications.says)
            continue; // HA Lab's own text, or a URL that the user gave for this export
        if (redacted[i] == line.text)
            continue;
        if (line.origin == Line::Origin::Kept)
            line.before = line.text;
        line.text = std::move(redacted[i]);
        line.origin = Line::Origin::Changed;
        line.reason = reasons::secret;
        auto description = secrets_detail::describePlaceholder(line.text, where);
        if (line.text.find(replaceMe) != std::string::npos && std::ranges::count(plan.secrets, description) == 0)
            plan.secrets.push_back(std::move(description));
    }
}

Status moveSecretsToFiles(
    EditedYaml& file, Plan& plan, Kind kind, const std::string& ownFolder, const std::string& where)
{
    namespace detail = secrets_detail;
    std::vector<detail::Secret> secrets;
    detail::collect(file, file.root(), {}, {}, secrets);
    // Both programs may share one secrets folder, so file names must be unique across them.
    const auto& others = kind == Kind::Prometheus ? plan.alertmanagerSecrets : plan.prometheusSecrets;
    std::set<std::string> names(others.begin(), others.end());
    if (const auto& own = kind == Kind::Prometheus ? plan.prometheusSecrets : plan.alertmanagerSecrets;
        ownFolder.empty())
        names.insert(own.begin(), own.end()); // used by this program's other files
    std::string place = plan.manner.secretsPlace;
    if (constexpr std::string_view shared = "conf/"; !ownFolder.empty() && place.starts_with(shared))
        place.insert(shared.size(), ownFolder + "/");
    const std::string folder =
        (kind == Kind::Prometheus ? std::string("/etc/prometheus") : plan.manner.alertmanagerFolder) + "/" +
        plan.manner.secretsFolder;
    std::map<std::string, std::string> moved; // original path -> exported path
    for (const detail::Secret& secret : secrets) {
        if (detail::isPublicUrl(plan, secret))
            continue;
        if (!secret.isFile) // people note the previous password next to the current one
            file.removeCommentAfter(secret.path, reasons::secret);
        const std::string key =
            secret.isFile ? secret.path.back().substr(0, secret.path.back().size() - 5) : detail::keyOf(secret.path);
        const bool hasFile = detail::hasFile(secret, key, kind, plan.manner.isForDebian);
        const std::string shown = detail::inTicks(key).append(" in ").append(where);
        if (!hasFile) {
            const std::string text = detail::placeholderFor(key);
            HALAB_TRY(secret.isFile ? file.replaceMember(secret.path, key, text, reasons::secret)
                                    : file.replace(secret.path, text, reasons::secret));
            const yaml::Node* receiver =
                secret.path.front() == "receivers" ? file.at({"receivers", secret.path[1], "name"}) : nullptr;
            plan.secrets.push_back(detail::inTicks(key) +
                (receiver == nullptr ? "" : " of " + detail::inTicks(receiver->scalar)) + " in " + where +
                ": write it in place of " + std::string(replaceMe) + ".");
            continue;
        }
        const bool isAtHome = plan.manner.isForDebian && secret.value.find("/secrets/") == std::string::npos;
        if (secret.isFile && isAtHome) { // on a machine, the existing path remains valid
            if (moved.emplace(secret.value, secret.value).second)
                plan.secrets.push_back(detail::inTicks(secret.value).append(": ").append(shown) += ".");
            continue;
        }
        if (const auto known = moved.find(secret.value); secret.isFile && known != moved.end()) {
            HALAB_TRY(file.replace(secret.path, known->second, reasons::secret));
            continue;
        }
        std::string name =
            secret.isFile ? secret.value.substr(secret.value.rfind('/') + 1) : detail::nameFor(file, secret);
        for (int n = 2; !names.insert(name).second; ++n)
            name = detail::nameFor(file, secret) + "-" + std::to_string(n);
        if (secret.isFile)
            moved.emplace(secret.value, folder + name);
        HALAB_TRY(secret.isFile ? file.replace(secret.path, folder + name, reasons::secret)
                                : file.replaceMember(secret.path, key + "_file", folder + name, reasons::secret));
        plan.secrets.push_back(detail::inTicks(place + name).append(": ").append(shown) += ".");
        (kind == Kind::Prometheus ? plan.prometheusSecrets : plan.alertmanagerSecrets).push_back(name);
    }
    return {};
}

} // namespace halab::deploy
