// Reading a block by its table.

#include "alertmanager/config/block_reader.h"
#include "alertmanager/config/free_form_value.h"
#include "alertmanager/config/schema.h"
#include "base/duration_units.h"
#include "base/durations.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/url.h"
#include "base/url_text.h"
#include "gotemplate/template.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

namespace halab::alertmanager {

namespace schema_detail {

void readInto(
    Settings& settings, const Schema& schema, const yaml::Node& node, const std::string& folder, ConfigErrors& errors);

class FieldReader {
public:
    FieldReader(const Field& field, const std::string& folder, ConfigErrors& errors)
        : m_field(field)
        , m_folder(folder)
        , m_errors(errors)
    {
    }

    void read(const yaml::Node& node, Setting& out);

private:
    /// A secret is a type with a decoder of its own, hence the name in its complaint.
    std::optional<std::string> text(const yaml::Node& node)
    {
        const auto* type = m_field.type == FieldType::Secret ? "config.plain"
            : m_field.type == FieldType::TemplateUrl         ? "common.plain"
            : m_field.type == FieldType::TracingClient       ? "tracing.plain"
            : m_field.type == FieldType::GoDuration          ? "config.duration"
                                                             : "string";
        return yaml::toString(node, m_errors.shape(), type);
    }
    Secret secretOf(std::string text) const { return {std::move(text), m_errors.traits().printsNullSecrets}; }
    void readText(const yaml::Node& node, Setting& out);
    void readSpan(const yaml::Node& node, Setting& out);
    void readTimeSpan(const yaml::Node& node, Setting& out);
    void readStrings(const yaml::Node& node, Setting& out);
    SecretList readSecrets(const yaml::Node& node);
    void readMap(const yaml::Node& node, Setting& out);
    void readBlock(const yaml::Node& node, Setting& out);
    void readBlockList(const yaml::Node& node, Setting& out);
    void readSecretLists(const yaml::Node& node, Setting& out);
    void readTextBlock(const yaml::Node& node, Setting& out);
    void readNamedBlocks(const yaml::Node& node, Setting& out);
    void readTree(const yaml::Node& node, Setting& out);
    void readFraction(const yaml::Node& node, Setting& out);

    const Field& m_field;
    const std::string& m_folder;
    ConfigErrors& m_errors;
};

void FieldReader::read(const yaml::Node& node, Setting& out)
{
    switch (m_field.type) {
    case FieldType::Bool:
    case FieldType::OptionalBool:
        if (const auto value = yaml::toBool(node, m_errors.shape())) {
            out.value = *value;
            out.omitEmpty = out.omitEmpty && m_field.type == FieldType::Bool;
        }
        return;
    case FieldType::Integer:
    case FieldType::Int:
        if (const auto value =
                yaml::toInteger(node, m_errors.shape(), m_field.type == FieldType::Int ? "int" : "int64"))
            out.value = *value;
        return;
    case FieldType::Unsigned:
        if (const auto value = yaml::toInteger(node, m_errors.shape(), "uint64"); value && *value < 0)
            yaml::complainAboutType(node, "uint64", m_errors.shape());
        else if (value)
            out.value = *value;
        return;
    case FieldType::Duration:
    case FieldType::GoDuration:
        return readSpan(node, out);
    case FieldType::TimeSpan:
        return readTimeSpan(node, out);
    case FieldType::Strings:
    case FieldType::FilePaths:
        return readStrings(node, out);
    case FieldType::Secrets:
        out.value = readSecrets(node);
        return;
    case FieldType::Map:
        return readMap(node, out);
    case FieldType::SecretLists:
        return readSecretLists(node, out);
    case FieldType::Block:
    case FieldType::ZeroBlock:
        return readBlock(node, out);
    case FieldType::BlockList:
        return readBlockList(node, out);
    case FieldType::TextBlock:
        return readTextBlock(node, out);
    case FieldType::NamedBlocks:
        return readNamedBlocks(node, out);
    case FieldType::Tree:
        return readTree(node, out);
    case FieldType::Anything:
        out.value = parseFreeFormValue(node);
        return;
    case FieldType::Fraction:
        return readFraction(node, out);
    default:
        return readText(node, out);
    }
}

/// A template has to be one; anything else has to be a URL. What was printed can be read again.
std::optional<std::string> checkTemplateUrl(const std::string& text)
{
    if (text.empty() || text == "<secret>")
        return std::nullopt;
    if (text.find("{{") == std::string::npos) {
        const auto complaint = checkUrl(text);
        return complaint ? std::optional("invalid URL: " + *complaint) : std::nullopt;
    }
    const auto parsed = gotemplate::Template::parse("", text, {});
    return parsed ? std::nullopt : std::optional("invalid template syntax: " + parsed.error().message);
}

void FieldReader::readText(const yaml::Node& node, Setting& out)
{
    auto value = text(node);
    if (!value)
        return;
    switch (m_field.type) {
    case FieldType::Secret:
        out.value = secretOf(std::move(*value));
        return;
    case FieldType::SecretUrl:
        // A configuration that was printed can be read again.
        if (const auto complaint = *value == "<secret>" ? std::nullopt : checkUrl(*value))
            m_errors.refuse(node, *complaint);
        out.value = Secret{std::move(*value)};
        return;
    case FieldType::TemplateUrl:
        if (const auto complaint = checkTemplateUrl(*value))
            m_errors.refuse(node, *complaint);
        out.value = Secret{std::move(*value)};
        return;
    case FieldType::Url:
        if (const auto complaint = checkUrl(*value))
            m_errors.refuse(node, *complaint);
        out.value = canonicalUrl(*value);
        return;
    case FieldType::AnyUrl:
        if (const auto parsed = parseUrl(*value); !parsed)
            m_errors.refuse(node, parsed.error());
        out.value = canonicalUrl(*value);
        out.omitEmpty = false;
        out.hidesPassword = true;
        return;
    case FieldType::TlsVersion:
        if (*value != "TLS10" && *value != "TLS11" && *value != "TLS12" && *value != "TLS13")
            m_errors.refuse(node, "unknown TLS version: " + *value);
        out.value = std::move(*value);
        out.isTlsVersion = !m_errors.traits().printsTlsNames;
        return;
    case FieldType::TracingClient:
        if (*value != "http" && *value != "grpc")
            m_errors.refuse(node, "expected tracing client type to be to be http or grpc, but got " + *value);
        out.value = std::move(*value);
        return;
    case FieldType::FilePath:
        out.value = joinPath(m_folder, *value);
        return;
    case FieldType::HostPort:
        if (value->empty()) // changes nothing
            return;
        if (const auto parts = splitHostPort(*value); !parts)
            m_errors.refuse(node, parts.error());
        else if (parts->second.empty())
            m_errors.refuse(node, "address " + goQuote(*value) + ": port cannot be empty");
        out.value = std::move(*value);
        return;
    default:
        out.value = std::move(*value);
    }
}

void FieldReader::readSpan(const yaml::Node& node, Setting& out)
{
    const auto value = text(node);
    if (!value)
        return;
    const auto span = m_field.type == FieldType::Duration ? parseSpan(*value, m_errors.traits()) : parseGoDuration(*value);
    if (!span)
        return m_errors.refuse(node, span.error());
    if (m_field.type == FieldType::Duration)
        out.value = *span;
    else
        out.value = *span == Duration{} ? std::string{} : formatGoDuration(*span);
}

void FieldReader::readTimeSpan(const yaml::Node& node, Setting& out)
{
    const auto tag = yaml::tagOf(node);
    std::optional<Duration> span;
    if (tag == "!!int" || tag == "!!float") {
        const auto number = yaml::toNumber(node, m_errors.shape()).value_or(0);
        if (std::fabs(number) < static_cast<double>(std::chrono::nanoseconds::max().count()))
            span = std::chrono::nanoseconds{static_cast<std::int64_t>(number)};
    } else if (const auto parsed = tag == "!!str" ? parseGoDuration(node.scalar) : fail(ErrorKind::InvalidInput, ""))
        span = *parsed;
    if (span)
        out.value = formatGoDuration(*span);
    else
        yaml::complainAboutType(node, "time.Duration", m_errors.shape());
}

void FieldReader::readStrings(const yaml::Node& node, Setting& out)
{
    auto values = yaml::toStrings(node, m_errors.shape());
    if (!values)
        return;
    if (m_field.type == FieldType::FilePaths)
        for (auto& path : *values)
            path = joinPath(m_folder, path);
    out.value = std::move(*values);
}

SecretList FieldReader::readSecrets(const yaml::Node& node)
{
    SecretList list;
    readItems(node, "[]config.Secret", m_errors, [&](const yaml::Node& item) {
        list.push_back(secretOf(yaml::toString(item, m_errors.shape(), "config.plain").value_or("")));
    });
    return list;
}

void FieldReader::readMap(const yaml::Node& node, Setting& out)
{
    const auto* before = std::get_if<StringMap>(&out.value);
    auto map = before ? std::map<std::string, std::string>(before->begin(), before->end())
                      : std::map<std::string, std::string>{};
    yaml::readTexts(node, "map[string]string", m_errors.shape(), map);
    out.value = StringMap(map.begin(), map.end());
}

void FieldReader::readSecretLists(const yaml::Node& node, Setting& out)
{
    const auto* before = std::get_if<SecretLists>(&out.value);
    auto map = before ? std::map<std::string, SecretList>(before->begin(), before->end())
                      : std::map<std::string, SecretList>{};
    const auto* type = m_errors.traits().isAtLeast(v0_28) ? "config.ProxyHeader" : "config.Header";
    yaml::readPairs(node, type, m_errors.shape(), [&](const yaml::Node& key, const yaml::Node& value) {
        return map.emplace(key.text(), readSecrets(value)).second;
    });
    out.value = SecretLists(map.begin(), map.end());
}

void FieldReader::readBlock(const yaml::Node& node, Setting& out)
{
    const auto& schema = m_field.schema();
    const auto* before = schema.startsAnew ? nullptr : std::get_if<SettingsList>(&out.value);
    auto block = before && !before->empty() ? before->front() : defaultSettings(schema, m_errors.traits());
    readInto(block, schema, node, m_folder, m_errors);
    const bool isZero = std::ranges::all_of(block.all(), [](const Setting& s) { return isEmptySetting(s.value); });
    if (m_field.type == FieldType::ZeroBlock && isZero)
        out.value = {};
    else
        out.value = SettingsList{std::move(block)};
}

void FieldReader::readBlockList(const yaml::Node& node, Setting& out)
{
    const auto& schema = m_field.schema();
    const auto listType = typeName(schema, schema.listType, m_errors.traits());
    const bool isOfPointers = listType.starts_with("[]*");
    SettingsList list;
    readItems(node, listType, m_errors, [&](const yaml::Node& item) {
        if (!item.isNull())
            list.push_back(readSettings(schema, item, m_folder, m_errors));
        else if (isOfPointers)
            list.push_back(Settings::null());
        else
            list.push_back(defaultSettings(schema, m_errors.traits()));
    });
    out.value = std::move(list);
}

/// A text is the first member of the block.
void FieldReader::readTextBlock(const yaml::Node& node, Setting& out)
{
    if (node.kind != yaml::Node::Kind::Scalar)
        return readBlock(node, out);
    if (node.scalar.empty()) {
        out.value = {};
        return;
    }
    const auto& schema = m_field.schema();
    const auto* before = std::get_if<SettingsList>(&out.value);
    auto block = before && !before->empty() ? before->front() : defaultSettings(schema, m_errors.traits());
    block.find(schema.fields.front().key)->value = node.scalar;
    out.value = SettingsList{std::move(block)};
}

void FieldReader::readNamedBlocks(const yaml::Node& node, Setting& out)
{
    const auto& schema = m_field.schema();
    std::map<std::string, Settings> blocks;
    yaml::readPairs(node, schema.goType + std::string("s"), m_errors.shape(), [&](const yaml::Node& key, const yaml::Node& value) {
        return blocks.emplace(key.text(), readSettings(schema, value, m_folder, m_errors)).second;
    });
    Settings named;
    for (auto& [name, block] : blocks)
        named.add({name, SettingsList{std::move(block)}, false, true});
    out.value = SettingsList{std::move(named)};
}

void FieldReader::readTree(const yaml::Node& node, Setting& out)
{
    if (node.kind != yaml::Node::Kind::Map)
        return yaml::complainAboutType(node, "map[string]interface {}", m_errors.shape());
    if (!node.members.empty())
        out.value = parseFreeFormValue(node);
}

void FieldReader::readFraction(const yaml::Node& node, Setting& out)
{
    if (const auto value = yaml::toNumber(node, m_errors.shape()))
        out.value = json::Value(*value);
}

/// What a null makes of a field: Go's zero value, not the default.
SettingValue zeroValue(const Field& field, const Traits& traits)
{
    switch (field.type) {
    case FieldType::Bool:
        return false;
    case FieldType::Integer:
    case FieldType::Int:
    case FieldType::Unsigned:
        return 0LL;
    case FieldType::Duration:
        return Duration{};
    case FieldType::TimeSpan:
        return std::string("0s");
    case FieldType::Secret:
    case FieldType::TemplateUrl: // a value, where it is always printed; a pointer otherwise
        return field.omitEmpty ? SettingValue{} : Secret{{}, traits.printsNullSecrets};
    case FieldType::String:
    case FieldType::FilePath:
    case FieldType::HostPort:
    case FieldType::TlsVersion:
    case FieldType::GoDuration:
        return std::string{};
    case FieldType::Block:
        return field.omitEmpty ? SettingValue{} : SettingsList{defaultSettings(field.schema(), traits)};
    default:
        return {};
    }
}

} // namespace schema_detail

std::optional<std::string> checkUrl(std::string_view text)
{
    const auto url = parseUrl(text);
    if (!url)
        return url.error().message;
    if (url->scheme != "http" && url->scheme != "https")
        return "unsupported scheme " + goQuote(url->scheme) + " for URL";
    if (url->host.empty() && url->port == 0)
        return "missing host for URL";
    return std::nullopt;
}

Result<Duration> parseSpan(std::string_view text, const Traits& traits)
{
    return traits.isAtLeast(v0_28) ? parseDurationWithUnitErrors(text) : parseDuration(text);
}

std::string typeName(const Schema& schema, const char* name, const Traits& traits)
{
    if (schema.plainSince != 0 && traits.isAtLeast(schema.plainSince) && name == schema.goType)
        return "config.plain";
    std::string text = name;
    if (schema.package && traits.splitsPackages)
        if (const auto at = text.find("config."); at != std::string::npos)
            text.replace(at, 6, schema.package);
    return text;
}

Settings defaultSettings(const Schema& schema, const Traits& traits)
{
    Settings settings;
    for (const auto& field : schema.fields) {
        if (!field.isOf(traits))
            continue;
        const bool isBlock = field.type == FieldType::Block || field.type == FieldType::ZeroBlock ||
            field.type == FieldType::TextBlock || field.type == FieldType::NamedBlocks;
        auto value = field.isGiven ? SettingsList{defaultSettings(field.schema(), traits)} : field.byDefault;
        settings.add({field.key, std::move(value), field.omitEmpty, isBlock});
    }
    return settings;
}

void schema_detail::readInto(
    Settings& settings, const Schema& schema, const yaml::Node& node, const std::string& folder, ConfigErrors& errors)
{
    const auto& traits = errors.traits();
    BlockReader block(node, typeName(schema, schema.goType, traits), errors);
    for (const auto& field : schema.fields) {
        auto* setting = settings.find(field.key);
        if (setting && !field.isOf(traits)) // another entry of the same key counts
            continue;
        block.member(field.key, field.since, [&, setting](const yaml::Node& value) {
            if (value.isNull()) {
                setting->value = schema_detail::zeroValue(field, traits);
                setting->omitEmpty = field.omitEmpty;
            } else
                schema_detail::FieldReader(field, folder, errors).read(value, *setting);
        });
    }
    if (block.read() && schema.check)
        if (const auto complaint = schema.check(settings, traits))
            errors.refuse(node, *complaint);
}

Settings readSettings(const Schema& schema, const yaml::Node& node, const std::string& folder, ConfigErrors& errors)
{
    auto settings = defaultSettings(schema, errors.traits());
    schema_detail::readInto(settings, schema, node, folder, errors);
    return settings;
}

} // namespace halab::alertmanager
