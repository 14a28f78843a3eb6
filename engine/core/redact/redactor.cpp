#include "redact/redactor.h"

#include "base/i18n.h"
#include "base/letters.h"
#include "base/regex.h"
#include "base/text.h"
#include "redact/patterns.h"
#include "redact/yaml_redaction.h"

#include <algorithm>

namespace halab::redact {

namespace {

enum class FileFormat {
    Yaml, ///< A YAML or JSON file.
    Text, ///< A plain text file, such as a template, a PEM file, metrics or notes.
    Url, ///< A file that contains only a URL, as named by a url_file setting.
    Opaque, ///< A file whose entire content may be a secret, such as the file named by a password_file setting.
};

FileFormat detectFormat(const std::string& name, const std::string& content, RedactionScope scope)
{
    static const Regex sample = *Regex::compile(R"((?m)^[a-z_][\w:]*(\{.*\})? [-+\d.eNaInf]+( \d+)?\r?$)");
    static const Regex assignment = *Regex::compile(R"(^[A-Z_]+=["'])"); // as in /etc/default
    const auto text = trimSpace(content);
    const auto has = [&](std::string_view part) { return text.contains(part); };
    const bool isNamedYaml = name.ends_with(".yml") || name.ends_with(".yaml") || name.ends_with(".json");
    const bool isTemplate = !isNamedYaml && has("{{") && (has("define") || name.ends_with(".tmpl")) && !has("groups:");
    if (text.empty() || text == "stand-in" || isTemplate || name.ends_with(".md") || text.starts_with("-----BEGIN "))
        return FileFormat::Text;
    if (!isNamedYaml && !has("\n") && suggestsSecret(fileNameOf(name)) && !text.starts_with("http"))
        return FileFormat::Opaque;
    if (!isNamedYaml && sample.matches(text))
        return FileFormat::Text;
    if (has(": ") || has(":\n") || has(":\r") || has("\":") || text.ends_with(':') ||
        (isNamedYaml && text.find_first_of("#[{-") == 0))
        return FileFormat::Yaml;
    if (text.find_first_of(asciiSpace) == std::string::npos && !assignment.matches(text))
        return text.starts_with("http") && has("://") ? FileFormat::Url : FileFormat::Opaque;
    return scope == RedactionScope::Suspected ? FileFormat::Opaque : FileFormat::Text;
}

/// Returns the offset just past the YAML document that starts at `begin`.
std::size_t findDocumentEnd(const std::string& text, std::size_t begin)
{
    auto end = text.find("\n---", begin);
    while (end != std::string::npos && text[end + 4] == '-') // a longer line of dashes is not a document marker
        end = text.find("\n---", end + 1);
    return std::min(end, text.size() - 1) + 1;
}

} // namespace

std::string Redactor::redactFile(const std::string& name, const std::string& content)
{
    m_textRedactor.setSource(name);
    auto text = toUtf8(content);
    const auto format = detectFormat(name, text, m_textRedactor.policy().scope);
    if (format == FileFormat::Yaml)
        return redactDocuments(name, text);
    if (format == FileFormat::Text)
        return redactValue(name, {}, text);
    const auto value = trimSpace(text);
    auto redacted =
        m_textRedactor.redactValue(ConfigField::atPath(format == FileFormat::Url ? "webhook_url" : "secret"), value);
    if (redacted == value)
        return text;
    addRemoval(name, format == FileFormat::Url ? std::string() : I18n::tr("the whole file"));
    return redacted;
}

std::string Redactor::redactDocuments(const std::string& name, const std::string& text)
{
    std::string out;
    std::ptrdiff_t linesBefore = 0;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
        end = findDocumentEnd(text, begin);
        const auto source = text.substr(begin, end - begin);
        const auto document = redactYaml(source, m_textRedactor);
        if (document.changedComments)
            addRemoval(name, I18n::tr("comments"));
        if (document.changedUnparsedText)
            addRemoval(name, I18n::tr("whatever may be a secret, because the file has a mistake"));
        for (const auto& change : document.changes)
            addRemoval(
                formatText(I18n::tr("%1, line %2"), {name, std::to_string(linesBefore + change.line)}), change.key);
        m_remainingText += document.values;
        out += document.text;
        linesBefore += std::ranges::count(source, '\n');
    }
    return out;
}

std::string Redactor::redactValue(const std::string& source, const std::string& path, const std::string& value)
{
    m_textRedactor.setSource(source);
    auto redacted = m_textRedactor.redactValue(ConfigField::atPath(path), value);
    if (redacted != value)
        addRemoval(source, path);
    m_remainingText.append(redacted).append("\n");
    return redacted;
}

std::string Redactor::redactArgument(const std::string& source, const std::string& argument)
{
    const auto valueOffset = argument.find('=') + 1; // 0 if there is no value
    const auto name = argument.substr(0, valueOffset);
    return name + redactValue(source, std::string(trimmed(name, "-=")), argument.substr(valueOffset));
}

SecretSet Redactor::secrets() const
{
    auto secrets = m_textRedactor.secrets();
    secrets.ignoreNamesIn(m_remainingText);
    return secrets;
}

void Redactor::addRemoval(const std::string& source, const std::string& description)
{
    auto line =
        source + ": " + (description.empty() ? I18n::tr("a password, a token or a part of an address") : description);
    if (m_listedRemovals.insert(line).second)
        m_removals.push_back(std::move(line));
}

bool isSecretWebhookUrl(const std::string& url)
{
    return Redactor({.scope = RedactionScope::Recognized}).redactValue({}, "webhook_url", url) != url;
}

} // namespace halab::redact
