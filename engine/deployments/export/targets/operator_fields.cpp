#include "export/targets/operator_fields.h"

#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "export/plan.h"
#include "export/targets/embedded_yaml.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <span>
#include <utility>
#include <vector>

namespace halab::exports {

namespace {

struct OperatorField;
using OperatorFields = std::vector<OperatorField>;

struct OperatorField {
    enum class Type {
        Text, ///< A string, or a list or map of strings.
        Literal, ///< A number or a boolean.
        GoDuration, ///< A duration of Go, which may have a fraction. The operator takes only whole units.
        Keyword, ///< A string that the operator spells differently.
        SecretFile, ///< A path in the settings, and a key of a Secret in the spec.
        SecretValue, ///< A value in the settings, and a key of a Secret in the spec.
    };

    std::string_view setting; ///< A path with "/" between the keys.
    Type type = Type::Text;
    std::string_view field = {}; ///< Likewise. If empty, the last key of `setting` in camel case.
    const OperatorFields* members = nullptr; ///< The fields of a nested map, or of each item of a list.

    std::string fieldPath() const
    {
        if (!field.empty())
            return std::string(field);
        std::string out;
        bool startsWord = false;
        for (const char c : fileNameOf(setting)) {
            const bool isSeparator = c == '_' || c == '.' || c == '-';
            if (!isSeparator)
                out += startsWord ? static_cast<char>(std::toupper(static_cast<unsigned char>(c))) : c;
            startsWord = isSeparator;
        }
        return out;
    }
};

/// If a setting has several rows, an export writes the first.
const OperatorFields& operatorFieldsOf(deploy::ServerKind kind)
{
    using Type = OperatorField::Type;
    constexpr Type text = Type::Text, literal = Type::Literal, keyword = Type::Keyword, file = Type::SecretFile,
                   value = Type::SecretValue;
    const auto with = [](OperatorFields fields, const OperatorFields& more) {
        fields.append_range(more);
        return fields;
    };
    static const OperatorFields relabelling{{"source_labels"}, {"separator"}, {"regex"}, {"modulus", literal},
        {"target_label"}, {"replacement"}, {"action"}};
    static const OperatorFields tls{{"cert_file", file, "cert/secret"}, {"cert_file", file, "cert/configMap"},
        {"cert_file"}, {"key_file", file, "keySecret"}, {"key_file"}, {"min_version"}, {"max_version"}};
    static const auto clientTls = with(tls,
        {{"ca_file", file, "ca/secret"}, {"ca_file", file, "ca/configMap"}, {"ca_file"}, {"server_name"},
            {"insecure_skip_verify", literal}});
    static const auto serverTls = with(tls,
        {{"client_ca_file", file, "client_ca/secret"}, {"client_ca_file", file, "client_ca/configMap"},
            {"client_ca_file", text, "clientCAFile"}, {"client_auth_type"}, {"cipher_suites"}, {"curve_preferences"},
            {"prefer_server_cipher_suites", literal}});
    static const OperatorFields connection{
        {"tls_config", text, {}, &clientTls}, {"proxy_url"}, {"no_proxy"}, {"proxy_from_environment", literal}};
    static const OperatorFields basicAuth{
        {"username", value}, {"username_file", file, "username"}, {"password_file", file, "password"}};
    static const OperatorFields authorization{
        {"type"}, {"credentials_file", file, "credentials"}, {"credentials_file"}};
    static const auto oauth2 = with(connection,
        {{"client_id", value, "clientId/secret"}, {"client_id", value, "clientId/configMap"},
            {"client_secret_file", file, "clientSecret"}, {"token_url"}, {"scopes"}, {"endpoint_params"}});
    static const OperatorFields sigv4{
        {"region"}, {"profile"}, {"role_arn"}, {"access_key", value}, {"secret_key", value}};
    static const OperatorFields azure{{"cloud"}, {"managed_identity/client_id", text, "managedIdentity/clientId"},
        {"oauth/client_id", text, "oauth/clientId"}, {"oauth/tenant_id", text, "oauth/tenantId"},
        {"oauth/client_secret", value, "oauth/clientSecret"}, {"sdk/tenant_id", text, "sdk/tenantId"}};
    static const auto client = with(connection,
        {{"basic_auth", text, {}, &basicAuth}, {"authorization", text, {}, &authorization}, {"bearer_token_file"}});
    static const auto remote = with({{"url"}, {"name"}, {"remote_timeout"}, {"headers"}, {"bearer_token"},
                                        {"follow_redirects", literal}, {"oauth2", text, {}, &oauth2}},
        client);
    static const OperatorFields queue{{"capacity", literal}, {"min_shards", literal}, {"max_shards", literal},
        {"max_samples_per_send", literal}, {"batch_send_deadline"}, {"min_backoff"}, {"max_backoff"},
        {"retry_on_http_429", literal, "retryOnRateLimit"}, {"sample_age_limit"}};
    static const OperatorFields metadata{{"send", literal}, {"send_interval"}, {"max_samples_per_send", literal}};
    static const auto remoteWrite = with(remote,
        {{"write_relabel_configs", text, {}, &relabelling}, {"queue_config", text, {}, &queue},
            {"metadata_config", text, {}, &metadata}, {"sigv4", text, {}, &sigv4}, {"azuread", text, "azureAd", &azure},
            {"send_exemplars", literal}, {"send_native_histograms", literal}, {"enable_http2", literal, "enableHTTP2"},
            {"round_robin_dns", literal, "roundRobinDNS"}, {"protobuf_message", keyword, "messageVersion"}});
    static const auto remoteRead =
        with(remote, {{"read_recent", literal}, {"required_matchers"}, {"filter_external_labels", literal}});
    static const auto alerting = with(client,
        {{"scheme", keyword}, {"path_prefix"}, {"timeout"}, {"enable_http2", literal},
            {"alert_relabel_configs", text, "alertRelabelings", &relabelling}});
    static const OperatorFields otlp{
        {"promote_resource_attributes"}, {"translation_strategy"}, {"keep_identifying_resource_attributes", literal}};
    static const OperatorFields headers{{"Content-Security-Policy", text, "contentSecurityPolicy"},
        {"Strict-Transport-Security", text, "strictTransportSecurity"}, {"X-XSS-Protection", text, "xXSSProtection"},
        {"X-Frame-Options", keyword, "xFrameOptions"}, {"X-Content-Type-Options", keyword, "xContentTypeOptions"}};
    static const OperatorFields common{{"flags/web.external-url", text, "externalUrl"},
        {"flags/web.route-prefix", text, "routePrefix"}, {"flags/log.level"}, {"flags/log.format"},
        {"flags/enable-feature", text, "enableFeatures"}, {"web/tls_server_config", text, "web/tlsConfig", &serverTls},
        {"web/http_server_config/http2", literal, "web/httpConfig/http2"},
        {"web/http_server_config/headers", text, "web/httpConfig/headers", &headers}};
    static const auto prometheusFields = with(common,
        {{"global/external_labels"}, {"global/scrape_interval"}, {"global/scrape_timeout"},
            {"global/evaluation_interval"}, {"global/scrape_protocols"}, {"global/rule_query_offset"},
            {"global/query_log_file"}, {"global/scrape_failure_log_file"}, {"global/body_size_limit"},
            {"global/sample_limit", literal}, {"global/target_limit", literal}, {"global/label_limit", literal},
            {"global/label_name_length_limit", literal}, {"global/label_value_length_limit", literal},
            {"global/keep_dropped_targets", literal}, {"global/scrape_native_histograms", literal},
            {"global/always_scrape_classic_histograms", literal, "scrapeClassicHistograms"},
            {"global/metric_name_validation_scheme", keyword, "nameValidationScheme"},
            {"flags/storage.tsdb.retention.time", text, "retention"},
            {"flags/storage.tsdb.retention.size", text, "retentionSize"},
            {"flags/storage.tsdb.wal-compression", literal, "walCompression"},
            {"flags/web.enable-admin-api", literal, "enableAdminAPI"},
            {"flags/web.enable-remote-write-receiver", literal, "enableRemoteWriteReceiver"},
            {"flags/web.enable-otlp-receiver", literal, "enableOTLPReceiver"},
            {"flags/web.page-title", text, "web/pageTitle"},
            {"flags/web.max-connections", literal, "web/maxConnections"},
            {"flags/query.lookback-delta", text, "query/lookbackDelta"}, {"flags/query.timeout", text, "query/timeout"},
            {"flags/query.max-samples", literal, "query/maxSamples"},
            {"flags/query.max-concurrency", literal, "query/maxConcurrency"},
            {"flags/rules.alert.for-outage-tolerance", text, "rules/alert/forOutageTolerance"},
            {"flags/rules.alert.for-grace-period", text, "rules/alert/forGracePeriod"},
            {"flags/rules.alert.resend-delay", text, "rules/alert/resendDelay"},
            {"storage/tsdb/out_of_order_time_window", text, "tsdb/outOfOrderTimeWindow"},
            {"storage/exemplars/max_exemplars", literal, "exemplars/maxSize"},
            {"runtime/gogc", literal, "runtime/goGC"}, {"otlp", text, {}, &otlp},
            {"alerting/alertmanagers", text, "alerting/alertmanagers", &alerting},
            {"remote_write", text, {}, &remoteWrite}, {"remote_read", text, {}, &remoteRead}});
    static const auto alertmanagerFields = with(common,
        {{"flags/data.retention", Type::GoDuration, "retention"}, {"flags/cluster.peer-timeout", Type::GoDuration},
            {"flags/cluster.gossip-interval", Type::GoDuration}, {"flags/cluster.pushpull-interval", Type::GoDuration},
            {"flags/web.get-concurrency", literal, "web/getConcurrency"},
            {"flags/silences.max-silences", literal, "limits/maxSilences"},
            {"gossip/tls_server_config", text, "clusterTLS/server", &serverTls},
            {"gossip/tls_client_config", text, "clusterTLS/client", &clientTls}});
    return kind == deploy::ServerKind::Prometheus ? prometheusFields : alertmanagerFields;
}

/// The servers' spelling of a keyword, and the operator's.
constexpr auto operatorKeywords = std::to_array<std::pair<std::string_view, std::string_view>>({{"http", "HTTP"},
    {"https", "HTTPS"}, {"utf8", "UTF8"}, {"legacy", "Legacy"}, {"deny", "Deny"}, {"sameorigin", "SameOrigin"},
    {"nosniff", "NoSniff"}, {"prometheus.WriteRequest", "V1.0"}, {"io.prometheus.write.v2.Request", "V2.0"}});

/// Converts "7.5h" to "27000s", and "0.2s" to "200ms". Returns any other text unchanged.
std::string inWholeUnits(const std::string& text)
{
    const auto duration = parseGoDuration(text);
    if (!duration || !text.contains('.'))
        return text;
    const auto count = std::chrono::duration_cast<std::chrono::milliseconds>(*duration).count();
    return count % 1000 == 0 ? std::to_string(count / 1000) + "s" : std::to_string(count) + "ms";
}

/// Removes the value at `path` as far as `members` describes it, and then the maps that have become empty.
void removeMappedField(yaml::Node& node, std::span<const std::string> path, const OperatorFields* members);

void removeMappedFields(yaml::Node& node, const OperatorFields& fields)
{
    for (yaml::Node& item : node.items)
        removeMappedFields(item, fields);
    if (std::ranges::all_of(node.items, [](const yaml::Node& item) { return item.members.empty(); }))
        node.items.clear();
    for (const OperatorField& row : fields)
        removeMappedField(node, splitAt(row.fieldPath(), '/'), row.members);
}

void removeMappedField(yaml::Node& node, std::span<const std::string> path, const OperatorFields* members)
{
    if (yaml::memberOf(&node, path.front()) == nullptr)
        return;
    yaml::Node& child = ensureMember(node, path.front());
    if (path.size() > 1)
        removeMappedField(child, path.subspan(1), members);
    else if (members != nullptr)
        removeMappedFields(child, *members);
    if ((path.size() == 1 && members == nullptr) || (child.members.empty() && child.items.empty()))
        takeMember(node, path.front());
}

/// Converts in the direction of the spec if `provideSecret` is set, and otherwise back.
struct OperatorFieldMapper {
    deploy::ServerKind kind;
    const SecretFileProvider* provideSecret = nullptr;

    yaml::Node convert(const yaml::Node& from, const OperatorFields& fields) const
    {
        yaml::Node out;
        out.kind = from.kind == yaml::Node::Kind::Sequence ? from.kind : yaml::Node::Kind::Map;
        for (const yaml::Node& item : from.items)
            out.items.push_back(convert(item, fields));
        std::string_view writtenSetting;
        for (const OperatorField& row : fields) {
            auto source = splitAt(row.setting, '/'), destination = splitAt(row.fieldPath(), '/');
            if (provideSecret == nullptr)
                std::swap(source, destination);
            const yaml::Node* value = &from;
            for (const std::string& key : source)
                value = yaml::memberOf(value, key);
            if (value == nullptr || row.setting == writtenSetting)
                continue;
            yaml::Node converted = row.members != nullptr ? convert(*value, *row.members) : convertValue(*value, row);
            if (converted.isNull())
                continue;
            writtenSetting = row.setting;
            yaml::Node* place = &out;
            for (const std::string& key : destination)
                place = &ensureMember(*place, key);
            *place = std::move(converted);
        }
        return out;
    }

    yaml::Node convertValue(yaml::Node value, const OperatorField& row) const
    {
        using Type = OperatorField::Type;
        if (row.type == Type::SecretFile || row.type == Type::SecretValue)
            return convertSecret(value, row);
        for (const auto& [ours, theirs] : operatorKeywords)
            if (row.type == Type::Keyword && (value.scalar == ours || value.scalar == theirs))
                value.scalar = provideSecret != nullptr ? theirs : ours;
        if (row.type == Type::GoDuration)
            value.scalar = inWholeUnits(value.scalar);
        if (row.type == Type::Literal)
            value.quoted = value.scalar.empty() ||
                !std::ranges::all_of(value.scalar, [](unsigned char c) { return std::isalnum(c) != 0 || c == '-'; });
        else
            convertToStrings(value);
        return value;
    }

    /// Returns a null node if another row is responsible.
    yaml::Node convertSecret(const yaml::Node& value, const OperatorField& row) const
    {
        const bool isFile = row.type == OperatorField::Type::SecretFile;
        const std::string mounts = "/etc/" + programName(kind) + "/secrets/";
        if (provideSecret == nullptr && isFile)
            return yaml::makeStringNode(mounts + memberText(&value, "name") + "/" + memberText(&value, "key"));
        if (provideSecret == nullptr)
            return row.setting == "username" ? yaml::Node{} : yaml::makeStringNode(std::string(secretPlaceholder));
        const std::string path =
            isFile ? value.scalar : (*provideSecret)(std::string(fileNameOf(row.setting)), value.scalar);
        yaml::Node out;
        if (folderOf(path).starts_with(mounts)) {
            ensureMember(out, "name") = yaml::makeStringNode(folderOf(path).substr(mounts.size()));
            ensureMember(out, "key") = yaml::makeStringNode(std::string(fileNameOf(path)));
        }
        return out;
    }
};

} // namespace

yaml::Node toOperatorFields(
    deploy::ServerKind kind, const yaml::Node& settings, const SecretFileProvider& provideSecret)
{
    return OperatorFieldMapper{kind, &provideSecret}.convert(settings, operatorFieldsOf(kind));
}

yaml::Node fromOperatorFields(deploy::ServerKind kind, const yaml::Node& spec)
{
    return OperatorFieldMapper{kind}.convert(spec, operatorFieldsOf(kind));
}

yaml::Node toOperatorTlsConfig(const yaml::Node* config)
{
    if (config == nullptr)
        return {};
    yaml::Node settings; // all clients have the same TLS fields, and none of them needs a new secret file
    ensureMember(ensureMember(settings, "remote_read"), "tls_config") = *config;
    yaml::Node fields = toOperatorFields(deploy::ServerKind::Prometheus, settings, {});
    return takeMember(ensureMember(fields, "remoteRead"), "tlsConfig");
}

bool hasOperatorField(deploy::ServerKind kind, const std::string& flag)
{
    return std::ranges::any_of(
        operatorFieldsOf(kind), [&](const OperatorField& row) { return row.setting == "flags/" + flag; });
}

yaml::Node withoutMappedFields(deploy::ServerKind kind, yaml::Node spec)
{
    removeMappedFields(spec, operatorFieldsOf(kind));
    return spec;
}

} // namespace halab::exports
