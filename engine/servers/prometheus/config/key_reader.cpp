#include "prometheus/config/key_reader.h"

#include "base/url.h"
#include "base/url_text.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/config.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

bool isNullOrEmptyCollection(const yaml::Node& node)
{
    return node.isNull() || (node.kind == yaml::Node::Kind::Sequence && node.items.empty()) ||
        (node.kind == yaml::Node::Kind::Map && node.members.empty());
}

namespace {

/// Returns true if --enable-feature=pass-over-unsupported ignores the configuration key `key` although HA Lab supports
/// that key. Existing programs rely on this behaviour. Such keys are ignored only when emulating Prometheus 2.42, and
/// work normally if --like selects a newer release.
bool isLegacySkippedKey(std::string_view key)
{
    static constexpr std::array<std::string_view, 16> keys{"remote_write", "basic_auth", "authorization", "oauth2",
        "bearer_token", "bearer_token_file", "tls_config", "proxy_url", "proxy_connect_header", "query_log_file",
        "tsdb", "dns_sd_configs", "docker_sd_configs", "file_sd_configs", "http_sd_configs", "kubernetes_sd_configs"};
    return std::ranges::contains(keys, key);
}

} // namespace

KeyReader::KeyReader(const yaml::Node& node, std::string type, Reading& context, bool isNew)
    : ConfigVisitor(context.traits())
    , m_node(node)
    , m_goType(std::move(type))
    , m_context(context)
    , m_isNewBlock(isNew)
    , m_map(node, m_goType, context.complaints())
{
}

void KeyReader::registerKey(const ConfigKey& key, yaml::Map::Use use)
{
    if (!key.existsIn(traits())) {
        if (!traits().isAtLeast(key.since) || m_context.passesOver())
            m_otherReleaseKeys.push_back(key);
        return;
    }
    m_supportedKeys.insert(key.name);
    const bool isSkipped = m_context.passesOver() && traits().skipsLegacyKeys && isLegacySkippedKey(key.name);
    if (!key.isIgnored && !isSkipped)
        return m_map.read(key.name, std::move(use));
    m_map.read(key.name, [this, name = key.name, use = std::move(use)](const yaml::Node& value) {
        if (!m_context.passesOver())
            use(value);
        if (!isNullOrEmptyCollection(value))
            m_context.tellWithoutEffect(value, name);
    });
}

void KeyReader::rejectOrSkipKey(const ConfigKey& key)
{
    if (m_supportedKeys.contains(key.name))
        return;
    m_map.read(key.name, [this, key](const yaml::Node& value) {
        if (m_context.passesOver()) {
            if (!isNullOrEmptyCollection(value))
                m_context.tellWithoutEffect(value, key.name);
            return;
        }
        const auto found = std::ranges::find(m_node.members, &value, [](const auto& member) { return &member.value; });
        m_context.complaints().add(found == m_node.members.end() ? value : found->key,
            "field " + std::string(key.name) + " not found in type " + m_goType + ": " + knownSinceText(key.since));
    });
}

void KeyReader::finish()
{
    const auto errorCountBefore = m_context.complaints().all().size();
    for (const ConfigKey& key : m_otherReleaseKeys)
        rejectOrSkipKey(key);
    m_map.finish();
    if (m_context.complaints().all().size() != errorCountBefore)
        return;
    for (const auto& check : m_validators)
        if (const BlockError error = check(); !error.text.empty()) {
            const yaml::Node* member = m_node.find(error.key);
            if (member && error.item > 0 && error.item <= member->items.size())
                member = &member->items[error.item - 1];
            return m_context.refuse(member ? *member : m_node, error.text);
        }
}

void KeyReader::text(const ConfigKey& key, std::string& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? std::string() : yaml::toString(node, m_context.complaints()).value_or(out);
    });
}

void KeyReader::url(const ConfigKey& key, std::string& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        const auto text = node.isNull() ? std::nullopt : yaml::toString(node, m_context.complaints());
        if (const auto url = parseUrl(text.value_or("")); text && !url)
            m_context.refuse(node, url.error().message);
        out = canonicalUrl(text.value_or(""));
    });
}

void KeyReader::tlsVersion(const ConfigKey& key, std::string& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out = yaml::toString(node, m_context.complaints()).value_or("");
        static constexpr std::array<std::string_view, 5> known{"", "TLS10", "TLS11", "TLS12", "TLS13"};
        if (!std::ranges::contains(known, out))
            m_context.refuse(node, "unknown TLS version: " + out);
    });
}

void KeyReader::boolean(const ConfigKey& key, bool& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out = !node.isNull() && yaml::toBool(node, m_context.complaints()).value_or(out);
    });
}

void KeyReader::optionalBoolean(const ConfigKey& key, std::optional<bool>& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? std::nullopt : yaml::toBool(node, m_context.complaints());
    });
}

void KeyReader::duration(const ConfigKey& key, Duration& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) { m_context.duration(node, out); });
}

void KeyReader::unsignedInteger(const ConfigKey& key, std::uint64_t& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) { m_context.unsignedInteger(node, "uint", out); });
}

void KeyReader::integer(const ConfigKey& key, long long& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? 0 : yaml::toInteger(node, m_context.complaints()).value_or(out);
    });
}

void KeyReader::number(const ConfigKey& key, double& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? 0 : yaml::toNumber(node, m_context.complaints()).value_or(out);
    });
}

void KeyReader::byteSize(const ConfigKey& key, std::uint64_t& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        if (node.isNull())
            out = 0;
        const auto text = yaml::toString(node, m_context.complaints());
        if (!text)
            return;
        if (const auto size = parseByteSize(*text))
            out = *size;
        else
            m_context.refuse(node, size.error().message);
    });
}

void KeyReader::stringList(const ConfigKey& key, std::vector<std::string>& out, const char* type)
{
    registerKey(key, [this, &out, type](const yaml::Node& node) {
        out.clear();
        m_context.each(node, type, [this, &out](const yaml::Node& item) {
            if (const auto text = item.isNull() ? std::string() : yaml::toString(item, m_context.complaints()))
                out.push_back(*text);
        });
    });
}

void KeyReader::stringMap(const ConfigKey& key, std::map<std::string, std::string>& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        if (node.isNull())
            out.clear();
        yaml::readTexts(node, "map[string]string", m_context.complaints(), out);
    });
}

void KeyReader::registerListMap(
    const ConfigKey& key, const char* type, const char* listType, std::map<std::string, std::vector<std::string>>& out)
{
    registerKey(key, [this, &out, type, listType](const yaml::Node& node) {
        if (node.isNull())
            out.clear();
        yaml::readPairs(node, type, m_context.complaints(), [&](const yaml::Node& name, const yaml::Node& list) {
            std::vector<std::string> values;
            const auto errorCountBefore = m_context.complaints().all().size();
            m_context.each(list, listType, [&](const yaml::Node& item) {
                values.push_back(yaml::toString(item, m_context.complaints()).value_or(""));
            });
            return m_context.complaints().all().size() != errorCountBefore ||
                out.emplace(name.text(), std::move(values)).second;
        });
    });
}

void KeyReader::stringListMap(const ConfigKey& key, std::map<std::string, std::vector<std::string>>& out)
{
    registerListMap(key, "url.Values", "[]string", out);
}

void KeyReader::secretListMap(const ConfigKey& key, std::map<std::string, std::vector<std::string>>& out)
{
    registerListMap(key, traits().isAtLeast(v2_53) ? "config.ProxyHeader" : "config.Header", "[]config.Secret", out);
}

void KeyReader::labels(const ConfigKey& key, model::Labels& out, const char* type)
{
    registerKey(key, [this, &out, type](const yaml::Node& node) {
        std::map<std::string, std::string> texts;
        if (type == std::string_view("model.LabelSet") && !node.isNull()) // a Go map: a YAML merge adds to it
            for (const auto& [name, value] : out)
                texts.emplace(name, value);
        m_context.labels(node, type, texts);
        out = model::Labels::from({texts.begin(), texts.end()});
    });
}

void KeyReader::relabelConfigs(const ConfigKey& key, RelabelConfigs& out, const char* nullItemError)
{
    registerKey(key,
        [this, &out, nullItemError](const yaml::Node& node) { m_context.relabelConfigs(node, nullItemError, out); });
}

void KeyReader::headers(const ConfigKey& key, std::map<std::string, outbound::HeaderValues>& out)
{
    registerKey(key, [this, &out](const yaml::Node& node) {
        out.clear();
        yaml::readPairs(
            node, "config.Headers", m_context.complaints(), [&](const yaml::Node& name, const yaml::Node& headerNode) {
                outbound::HeaderValues values;
                KeyReader reader(headerNode, "config.Header", m_context);
                keysOf(reader, values);
                reader.finish();
                return out.emplace(name.text(), std::move(values)).second;
            });
    });
}

void KeyReader::opaque(const ConfigKey& key)
{
    registerKey(key, [](const yaml::Node&) {});
}

void KeyReader::visitBlock(const ConfigKey& key, const Block& block)
{
    registerKey(key, [this, block](const yaml::Node& node) {
        if (node.isNull())
            return block.clear();
        const bool isNew = block.create(std::string_view(block.goType).ends_with(".plain"));
        KeyReader reader(node, block.goType, m_context, isNew);
        block.visitKeys(reader);
        reader.finish();
    });
}

void KeyReader::visitList(const ConfigKey& key, const List& list)
{
    std::string nullItemError = list.type.nullItemError;
    if (nullItemError.ends_with(' '))
        nullItemError += key.name;
    registerKey(key, [this, list, nullItemError = std::move(nullItemError)](const yaml::Node& node) {
        list.clear();
        std::size_t count = 0;
        m_context.each(node, list.type.goListType, [&](const yaml::Node& item) {
            if (item.isNull() && !nullItemError.empty())
                return m_context.refuse(item, nullItemError);
            list.appendItem();
            KeyReader reader(item, list.type.goItemType, m_context);
            list.visitKeys(reader, count++);
            reader.finish();
        });
    });
}

} // namespace halab::prometheus
