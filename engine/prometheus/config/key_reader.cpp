#include "prometheus/config/key_reader.h"

#include "base/url.h"
#include "base/url_text.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/config.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

bool saysNothing(const yaml::Node& node)
{
    return node.isNull() || (node.kind == yaml::Node::Kind::Sequence && node.items.empty()) ||
        (node.kind == yaml::Node::Kind::Map && node.members.empty());
}

namespace {

/// Returns true if pass-over-unsupported skips this supported key when emulating 2.42. Existing programs rely on that.
/// With a newer --like the key takes effect.
bool wasAlwaysLeftOut(std::string_view key)
{
    static constexpr std::array<std::string_view, 16> keys{"remote_write", "basic_auth", "authorization", "oauth2",
        "bearer_token", "bearer_token_file", "tls_config", "proxy_url", "proxy_connect_header", "query_log_file",
        "tsdb", "dns_sd_configs", "docker_sd_configs", "file_sd_configs", "http_sd_configs", "kubernetes_sd_configs"};
    return std::ranges::find(keys, key) != keys.end();
}

} // namespace

KeyReader::KeyReader(const yaml::Node& node, std::string type, Reading& reading, bool isNew)
    : Keys(reading.traits())
    , m_node(node)
    , m_type(std::move(type))
    , m_reading(reading)
    , m_isNew(isNew)
    , m_map(node, m_type, reading.complaints())
{
}

void KeyReader::read(const Key& key, yaml::Map::Use use)
{
    if (!key.isOf(traits())) {
        if (!traits().knows(key.since) || m_reading.passesOver())
            m_later.push_back(key);
        return;
    }
    m_known.insert(key.name);
    const bool isLeftOut = m_reading.passesOver() && traits().passesOverOldKeys && wasAlwaysLeftOut(key.name);
    if (!key.isIdle && !isLeftOut)
        return m_map.read(key.name, std::move(use));
    m_map.read(key.name, [this, name = key.name, use = std::move(use)](const yaml::Node& value) {
        if (!m_reading.passesOver())
            use(value);
        if (!saysNothing(value))
            m_reading.tellWithoutEffect(value, name);
    });
}

void KeyReader::refuseLater(const Key& key)
{
    if (m_known.contains(key.name))
        return;
    m_map.read(key.name, [this, key](const yaml::Node& value) {
        if (m_reading.passesOver()) {
            if (!saysNothing(value))
                m_reading.tellWithoutEffect(value, key.name);
            return;
        }
        const auto at = std::ranges::find(m_node.members, &value, [](const auto& one) { return &one.value; });
        m_reading.complaints().add(at == m_node.members.end() ? value : at->key,
            "field " + std::string(key.name) + " not found in type " + m_type + ": " + knownSinceText(key.since));
    });
}

void KeyReader::finish()
{
    const auto complaintsBefore = m_reading.complaints().all().size();
    for (const Key& key : m_later)
        refuseLater(key);
    m_map.finish();
    if (m_reading.complaints().all().size() != complaintsBefore)
        return;
    for (const auto& check : m_checks)
        if (const Complaint complaint = check(); !complaint.text.empty()) {
            const yaml::Node* member = m_node.find(complaint.key);
            if (member && complaint.item > 0 && complaint.item <= member->items.size())
                member = &member->items[complaint.item - 1];
            return m_reading.refuse(member ? *member : m_node, complaint.text);
        }
}

void KeyReader::text(const Key& key, std::string& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? std::string() : yaml::toString(node, m_reading.complaints()).value_or(out);
    });
}

void KeyReader::url(const Key& key, std::string& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        const auto text = node.isNull() ? std::nullopt : yaml::toString(node, m_reading.complaints());
        if (const auto url = parseUrl(text.value_or("")); text && !url)
            m_reading.refuse(node, url.error().message);
        out = canonicalUrl(text.value_or(""));
    });
}

void KeyReader::tlsVersion(const Key& key, std::string& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out = yaml::toString(node, m_reading.complaints()).value_or("");
        static constexpr std::array<std::string_view, 5> known{"", "TLS10", "TLS11", "TLS12", "TLS13"};
        if (std::ranges::find(known, out) == known.end())
            m_reading.refuse(node, "unknown TLS version: " + out);
    });
}

void KeyReader::boolean(const Key& key, bool& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out = !node.isNull() && yaml::toBool(node, m_reading.complaints()).value_or(out);
    });
}

void KeyReader::choice(const Key& key, std::optional<bool>& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? std::nullopt : yaml::toBool(node, m_reading.complaints());
    });
}

void KeyReader::duration(const Key& key, Duration& out)
{
    read(key, [this, &out](const yaml::Node& node) { m_reading.duration(node, out); });
}

void KeyReader::count(const Key& key, std::uint64_t& out)
{
    read(key, [this, &out](const yaml::Node& node) { m_reading.unsignedInteger(node, "uint", out); });
}

void KeyReader::integer(const Key& key, long long& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? 0 : yaml::toInteger(node, m_reading.complaints()).value_or(out);
    });
}

void KeyReader::number(const Key& key, double& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out = node.isNull() ? 0 : yaml::toNumber(node, m_reading.complaints()).value_or(out);
    });
}

void KeyReader::byteSize(const Key& key, std::uint64_t& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        if (node.isNull())
            out = 0;
        const auto text = yaml::toString(node, m_reading.complaints());
        if (!text)
            return;
        if (const auto size = parseByteSize(*text))
            out = *size;
        else
            m_reading.refuse(node, size.error().message);
    });
}

void KeyReader::texts(const Key& key, std::vector<std::string>& out, const char* type)
{
    read(key, [this, &out, type](const yaml::Node& node) {
        out.clear();
        m_reading.each(node, type, [this, &out](const yaml::Node& item) {
            if (const auto text = item.isNull() ? std::string() : yaml::toString(item, m_reading.complaints()))
                out.push_back(*text);
        });
    });
}

void KeyReader::textsByName(const Key& key, std::map<std::string, std::string>& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        if (node.isNull())
            out.clear();
        yaml::readTexts(node, "map[string]string", m_reading.complaints(), out);
    });
}

void KeyReader::readLists(
    const Key& key, const char* type, const char* listType, std::map<std::string, std::vector<std::string>>& out)
{
    read(key, [this, &out, type, listType](const yaml::Node& node) {
        if (node.isNull())
            out.clear();
        yaml::readPairs(node, type, m_reading.complaints(), [&](const yaml::Node& name, const yaml::Node& list) {
            std::vector<std::string> values;
            const auto complaintsBefore = m_reading.complaints().all().size();
            m_reading.each(list, listType, [&](const yaml::Node& item) {
                values.push_back(yaml::toString(item, m_reading.complaints()).value_or(""));
            });
            return m_reading.complaints().all().size() != complaintsBefore ||
                out.emplace(name.text(), std::move(values)).second;
        });
    });
}

void KeyReader::listsByName(const Key& key, std::map<std::string, std::vector<std::string>>& out)
{
    readLists(key, "url.Values", "[]string", out);
}

void KeyReader::secretsByName(const Key& key, std::map<std::string, std::vector<std::string>>& out)
{
    readLists(key, traits().knows(v2_53) ? "config.ProxyHeader" : "config.Header", "[]config.Secret", out);
}

void KeyReader::labels(const Key& key, model::Labels& out, const char* type)
{
    read(key, [this, &out, type](const yaml::Node& node) {
        std::map<std::string, std::string> texts;
        if (type == std::string_view("model.LabelSet") && !node.isNull()) // a Go map: a YAML merge adds to it
            for (const auto& [name, value] : out)
                texts.emplace(name, value);
        m_reading.labels(node, type, texts);
        out = model::Labels::from({texts.begin(), texts.end()});
    });
}

void KeyReader::relabels(const Key& key, RelabelConfigs& out, const char* complaintOfNull)
{
    read(key, [this, &out, complaintOfNull](const yaml::Node& node) {
        m_reading.relabelConfigs(node, complaintOfNull, out);
    });
}

void KeyReader::headers(const Key& key, std::map<std::string, outbound::HeaderValues>& out)
{
    read(key, [this, &out](const yaml::Node& node) {
        out.clear();
        yaml::readPairs(
            node, "config.Headers", m_reading.complaints(), [&](const yaml::Node& name, const yaml::Node& one) {
                outbound::HeaderValues values;
                KeyReader reader(one, "config.Header", m_reading);
                keysOf(reader, values);
                reader.finish();
                return out.emplace(name.text(), std::move(values)).second;
            });
    });
}

void KeyReader::opaque(const Key& key)
{
    read(key, [](const yaml::Node&) {});
}

void KeyReader::visitBlock(const Key& key, const Block& block)
{
    read(key, [this, block](const yaml::Node& node) {
        if (node.isNull())
            return block.clear();
        const bool isNew = block.make(std::string_view(block.type).ends_with(".plain"));
        KeyReader reader(node, block.type, m_reading, isNew);
        block.describe(reader);
        reader.finish();
    });
}

void KeyReader::visitList(const Key& key, const List& list)
{
    std::string ofNull = list.type.complaintOfNull;
    if (ofNull.ends_with(' '))
        ofNull += key.name;
    read(key, [this, list, ofNull = std::move(ofNull)](const yaml::Node& node) {
        list.clear();
        std::size_t count = 0;
        m_reading.each(node, list.type.list, [&](const yaml::Node& item) {
            if (item.isNull() && !ofNull.empty())
                return m_reading.refuse(item, ofNull);
            list.grow();
            KeyReader reader(item, list.type.item, m_reading);
            list.describe(reader, count++);
            reader.finish();
        });
    });
}

} // namespace halab::prometheus
