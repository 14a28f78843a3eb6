#include "common/alert_labels.h"

#include "alertmanager/config/matcher_utf8.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"

namespace halab::app {

namespace {

/// Rewrites each word or value in single quotes with double quotes, which the matcher parser reads.
std::string withDoubleQuotes(const std::string& text)
{
    std::string out;
    bool isInDoubleQuotes = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool opens = text[i] == '\'' && !isInDoubleQuotes && (i == 0 || text[i - 1] == ' ' || text[i - 1] == '=');
        if (const auto end = opens ? text.find('\'', i + 1) : std::string::npos; end != std::string::npos) {
            std::string value = text.substr(i + 1, end - i - 1);
            replaceAll(value, "\\", "\\\\");
            replaceAll(value, "\"", "\\\"");
            out += '"' + value + '"';
            i = end;
        } else if (text[i] == '\\') {
            out += text.substr(i++, 2);
        } else {
            isInDoubleQuotes = isInDoubleQuotes != (text[i] == '"');
            out += text[i];
        }
    }
    return out;
}

Status addLabels(std::string_view text, AlertLabels& labels)
{
    // The parser would keep any other kind of quote as a part of the value.
    static const Regex quoted = *Regex::compile(R"("(?:[^"\\]|\\.)*")"),
                       otherQuote = *Regex::compile("= *['`‘’‚“”„«»]");
    text = trimmed(text, " \t\r,");
    const auto matchers = alertmanager::parseMatchers(text, alertmanager::MatcherMode::Fallback);
    if (!matchers || otherQuote.matches(quoted.replaceAll(text, "x")))
        return fail(ErrorKind::InvalidInput, I18n::tr("write labels as name=\"value\""));
    for (const auto& matcher : *matchers) {
        if (matcher.type() != model::Matcher::Type::Equal)
            return fail(
                ErrorKind::InvalidInput, I18n::tr("a label needs one exact value: ") + matcher.name() + "=\"…\"");
        if (matcher.value().empty()) // the same as a missing label
            labels.erase(matcher.name());
        else
            labels[matcher.name()] = matcher.value();
    }
    return {};
}

} // namespace

Result<AlertLabels> readLabels(const std::string& text)
{
    AlertLabels labels;
    for (int number = 1; const auto& line : splitAt(text, '\n')) {
        if (const auto added = addLabels(line, labels); !added)
            return fail(ErrorKind::InvalidInput,
                formatText(I18n::tr("line %1: "), {std::to_string(number)}) + added.error().message);
        ++number;
    }
    if (labels.empty())
        return fail(ErrorKind::InvalidInput, I18n::tr("an alert needs at least one label"));
    return labels;
}

Result<AlertLabels> readNamedAlert(const std::string& text)
{
    static const Regex command =
        *Regex::compileAnchored(R"re(\s*(?:"([^"=]+)"|([^\s"={}]+))(?:\s*\{(.*)\}|\s+(.*))?\s*)re");
    static const Regex word = *Regex::compile(R"(((?:[^\s"]|"(?:[^"\\]|\\.)*")+)\s*)");
    static const Regex quotedPair = *Regex::compile(R"(^"(\w+)=)"); // "team=db ops", as in a shell
    const std::string line = withDoubleQuotes(text);
    std::string name, pairs;
    if (!command.expandFirst(line, "${1}${2}", name) || !command.expandFirst(line, "${3}${4}", pairs))
        return fail(ErrorKind::InvalidInput, "the name of the alert must come first");
    AlertLabels labels;
    for (const auto& pair : splitAt(word.replaceAll(pairs, "${1}\n"), '\n'))
        HALAB_TRY(addLabels(quotedPair.replaceAll(pair, "${1}=\""), labels));
    labels["alertname"] = name;
    return labels;
}

} // namespace halab::app
