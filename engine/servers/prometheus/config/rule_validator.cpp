#include "prometheus/config/rule_validator.h"

#include "base/gotext.h"
#include "base/utf8.h"
#include "prometheus/template/expander.h"
#include "promql/engine.h"

namespace halab::prometheus {

namespace {

/// Returns "line:column: ", or "0:0: " for nullptr.
std::string positionPrefix(const yaml::Node* node)
{
    return node ? std::to_string(node->line) + ":" + std::to_string(node->column) + ": " : "0:0: ";
}

} // namespace

void RuleValidator::addError(const yaml::Node* location, const std::string& message)
{
    m_errors.push_back(Error{.kind = ErrorKind::InvalidInput,
        .message = m_file + ": " + message,
        .file = m_file,
        .line = location ? location->line : 0,
        .column = location ? location->column : 0});
}

bool RuleValidator::isAllowedLabelName(std::string_view name) const
{
    return m_traits.allowsUtf8Names ? !name.empty() && isValidUtf8(name) : model::isValidLabelName(name);
}

void RuleValidator::checkGroup(
    const yaml::Node& node, const RuleGroupConfig& group, const Texts& labels, bool isDuplicateName)
{
    m_errorPrefix.clear();
    // Prometheus 3.x reports these errors at 0:0.
    const auto position = positionPrefix(m_traits.allowsUtf8Names ? nullptr : &node);
    if (group.name.empty())
        addError(&node, position + "Groupname must not be empty");
    if (isDuplicateName)
        addError(&node, position + "groupname: " + goQuote(group.name) + " is repeated in the same file");
    checkLabels(node.find("labels"), labels);
}

void RuleValidator::checkRule(const yaml::Node& node, const RuleGroupConfig& group, std::size_t index)
{
    const RuleConfig& rule = group.rules[index];
    m_errorPrefix =
        "group " + goQuote(group.name) + ", rule " + std::to_string(index + 1) + ", " + goQuote(rule.name()) + ": ";
    checkKindAndExpression(node, rule);
    checkLabelsAndAnnotations(node, rule);
    if (!rule.alert.empty())
        checkTemplates(node, rule);
}

void RuleValidator::checkKindAndExpression(const yaml::Node& node, const RuleConfig& rule)
{
    const yaml::Node* record = node.find("record");
    const yaml::Node* alert = node.find("alert");
    const yaml::Node* expr = node.find("expr");
    if (!rule.record.empty() && !rule.alert.empty())
        addError(record,
            positionPrefix(record) + positionPrefix(alert) + m_errorPrefix +
                "only one of 'record' and 'alert' must be set");
    if (rule.record.empty() && rule.alert.empty())
        addError(&node,
            (m_traits.isAtLeast(v2_53) ? positionPrefix(record) + positionPrefix(alert) : "0:0: ") + m_errorPrefix +
                "one of 'record' or 'alert' must be set");
    if (rule.expr.empty())
        addError(&node, positionPrefix(expr) + m_errorPrefix + "field 'expr' must be set in rule");
    else if (auto parsed = promql::parseExpr(rule.expr, m_semantics); !parsed)
        addError(expr, positionPrefix(expr) + m_errorPrefix + "could not parse expression: " + parsed.error().message);
    if (!rule.record.empty())
        checkRecordingRule(record, rule);
}

void RuleValidator::checkRecordingRule(const yaml::Node* record, const RuleConfig& rule)
{
    if (!rule.annotations.empty())
        addError(record, positionPrefix(record) + m_errorPrefix + "invalid field 'annotations' in recording rule");
    if (rule.holdDuration != Duration{})
        addError(record, positionPrefix(record) + m_errorPrefix + "invalid field 'for' in recording rule");
    if (rule.keepFiringFor != Duration{})
        addError(record, positionPrefix(record) + m_errorPrefix + "invalid field 'keep_firing_for' in recording rule");
    if (!(m_traits.allowsUtf8Names ? isValidUtf8(rule.record) : model::isValidMetricName(rule.record)))
        addError(record, positionPrefix(record) + m_errorPrefix + "invalid recording rule name: " + rule.record);
    else if (rule.record.find_first_of("{}") != std::string::npos)
        addError(record,
            positionPrefix(record) + m_errorPrefix +
                "braces present in the recording rule name; should it be in expr?: " + rule.record);
}

void RuleValidator::checkLabelsAndAnnotations(const yaml::Node& node, const RuleConfig& rule)
{
    checkLabels(node.find("labels"), rule.labelTexts);
    for (const auto& [name, value] : rule.annotations)
        if (!isAllowedLabelName(name))
            addError(node.find("annotations"), m_errorPrefix + "invalid annotation name: " + name);
}

void RuleValidator::checkLabels(const yaml::Node* labels, const Texts& texts)
{
    for (const auto& [name, value] : texts) {
        if (!isAllowedLabelName(name) || name == model::metricNameLabel)
            addError(labels, m_errorPrefix + "invalid label name: " + name);
        if (!isValidUtf8(value))
            addError(labels, m_errorPrefix + "invalid label value: " + value);
    }
}

void RuleValidator::checkTemplates(const yaml::Node& node, const RuleConfig& rule)
{
    const std::string templateName = "__alert_" + rule.alert;
    // Rule file validation reports the parser's message without the prefix that template expansion adds.
    const std::string prefix = "error parsing template " + templateName + ": ";
    const auto checkAll = [&](const char* key, const char* kindName, const Texts& texts) {
        for (const auto& [name, text] : texts) {
            const Status parsed = checkTemplate(templateName, text, m_traits);
            if (parsed)
                continue;
            std::string message = parsed.error().message;
            if (message.starts_with(prefix))
                message.erase(0, prefix.size());
            addError(node.find(key), m_errorPrefix + kindName + " " + goQuote(name) + ": " + message);
        }
    };
    checkAll("labels", "label", rule.labelTexts);
    checkAll("annotations", "annotation", rule.annotations);
}

} // namespace halab::prometheus
