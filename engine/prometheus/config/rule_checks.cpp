#include "prometheus/config/rule_checks.h"

#include "base/gotext.h"
#include "base/utf8.h"
#include "prometheus/template/expander.h"
#include "promql/engine.h"

namespace halab::prometheus {

namespace rule_places {

/// Returns "line:column: ", or "0:0: " for nullptr.
std::string place(const yaml::Node* node)
{
    return node ? std::to_string(node->line) + ":" + std::to_string(node->column) + ": " : "0:0: ";
}

} // namespace rule_places

using rule_places::place;

void RuleChecks::add(const yaml::Node* where, const std::string& message)
{
    m_errors.push_back(Error{.kind = ErrorKind::InvalidInput,
        .message = m_file + ": " + message,
        .file = m_file,
        .line = where ? where->line : 0,
        .column = where ? where->column : 0});
}

bool RuleChecks::isLabelName(std::string_view name) const
{
    return m_traits.readsUtf8 ? !name.empty() && isValidUtf8(name) : model::isValidLabelName(name);
}

void RuleChecks::checkGroup(const yaml::Node& node, const RuleGroupConfig& group, const Texts& labels, bool isRepeated)
{
    m_where.clear();
    // Prometheus 3.x reports these errors at 0:0.
    const auto where = place(m_traits.readsUtf8 ? nullptr : &node);
    if (group.name.empty())
        add(&node, where + "Groupname must not be empty");
    if (isRepeated)
        add(&node, where + "groupname: " + goQuote(group.name) + " is repeated in the same file");
    checkLabels(node.find("labels"), labels);
}

void RuleChecks::check(const yaml::Node& node, const RuleGroupConfig& group, std::size_t index)
{
    const RuleConfig& rule = group.rules[index];
    m_where =
        "group " + goQuote(group.name) + ", rule " + std::to_string(index + 1) + ", " + goQuote(rule.name()) + ": ";
    checkHead(node, rule);
    checkNames(node, rule);
    if (!rule.alert.empty())
        checkTemplates(node, rule);
}

void RuleChecks::checkHead(const yaml::Node& node, const RuleConfig& rule)
{
    const yaml::Node* record = node.find("record");
    const yaml::Node* alert = node.find("alert");
    const yaml::Node* expr = node.find("expr");
    if (!rule.record.empty() && !rule.alert.empty())
        add(record, place(record) + place(alert) + m_where + "only one of 'record' and 'alert' must be set");
    if (rule.record.empty() && rule.alert.empty())
        add(&node,
            (m_traits.knows(v2_53) ? place(record) + place(alert) : "0:0: ") + m_where +
                "one of 'record' or 'alert' must be set");
    if (rule.expr.empty())
        add(&node, place(expr) + m_where + "field 'expr' must be set in rule");
    else if (auto parsed = promql::parseExpr(rule.expr, m_semantics); !parsed)
        add(expr, place(expr) + m_where + "could not parse expression: " + parsed.error().message);
    if (!rule.record.empty())
        checkRecord(record, rule);
}

void RuleChecks::checkRecord(const yaml::Node* record, const RuleConfig& rule)
{
    if (!rule.annotations.empty())
        add(record, place(record) + m_where + "invalid field 'annotations' in recording rule");
    if (rule.holdDuration != Duration{})
        add(record, place(record) + m_where + "invalid field 'for' in recording rule");
    if (rule.keepFiringFor != Duration{})
        add(record, place(record) + m_where + "invalid field 'keep_firing_for' in recording rule");
    if (!(m_traits.readsUtf8 ? isValidUtf8(rule.record) : model::isValidMetricName(rule.record)))
        add(record, place(record) + m_where + "invalid recording rule name: " + rule.record);
    else if (rule.record.find_first_of("{}") != std::string::npos)
        add(record,
            place(record) + m_where +
                "braces present in the recording rule name; should it be in expr?: " + rule.record);
}

void RuleChecks::checkNames(const yaml::Node& node, const RuleConfig& rule)
{
    checkLabels(node.find("labels"), rule.labelTexts);
    for (const auto& [name, value] : rule.annotations)
        if (!isLabelName(name))
            add(node.find("annotations"), m_where + "invalid annotation name: " + name);
}

void RuleChecks::checkLabels(const yaml::Node* labels, const Texts& texts)
{
    for (const auto& [name, value] : texts) {
        if (!isLabelName(name) || name == model::metricNameLabel)
            add(labels, m_where + "invalid label name: " + name);
        if (!isValidUtf8(value))
            add(labels, m_where + "invalid label value: " + value);
    }
}

void RuleChecks::checkTemplates(const yaml::Node& node, const RuleConfig& rule)
{
    const std::string templateName = "__alert_" + rule.alert;
    // Rule file validation reports the parser's message without the prefix that template expansion adds.
    const std::string prefix = "error parsing template " + templateName + ": ";
    const auto checkAll = [&](const char* key, const char* what, const Texts& texts) {
        for (const auto& [name, text] : texts) {
            const Status parsed = checkTemplate(templateName, text, m_traits);
            if (parsed)
                continue;
            std::string message = parsed.error().message;
            if (message.starts_with(prefix))
                message.erase(0, prefix.size());
            add(node.find(key), m_where + what + " " + goQuote(name) + ": " + message);
        }
    };
    checkAll("labels", "label", rule.labelTexts);
    checkAll("annotations", "annotation", rule.annotations);
}

} // namespace halab::prometheus
