#include "prometheus/ruletest/test_file.h"

#include "base/gotext.h"
#include "base/rfc3339.h"
#include "prometheus/config/reading.h"

#include <cmath>
#include <map>

namespace halab::prometheus {

namespace {

/// The reader of one file: a function a type of the original.
class RuleTestReader {
public:
    RuleTestReader(std::string_view file, const Traits& traits) : m_reading(file, traits) {}

    Result<RuleTestFile> read(const yaml::Node& root)
    {
        RuleTestFile out;
        auto map = mapOf(root, "main.unitTestFile");
        map.strings("rule_files", out.ruleFiles);
        m_reading.duration(map, "evaluation_interval", out.evaluationInterval);
        map.strings("group_eval_order", out.groupEvalOrder);
        if (m_reading.traits().isAtLeast(v3_5))
            map.boolean("fuzzy_compare", out.comparesFuzzily);
        else
            map.read("fuzzy_compare", [this](const yaml::Node& value) {
                m_reading.complaints().add(
                    value, "field fuzzy_compare not found in type main.unitTestFile: " + knownSinceText(305));
            });
        m_reading.list(map, "tests", "[]main.testGroup", out.tests,
            [&](const yaml::Node& node) { out.tests.push_back(group(node)); });
        map.finish();
        HALAB_TRY(m_reading.outcome());
        return out;
    }

private:
    yaml::Map mapOf(const yaml::Node& node, const char* type)
    {
        return yaml::Map(node, type, m_reading.complaints());
    }

    RuleTestGroup group(const yaml::Node& node)
    {
        RuleTestGroup out;
        auto map = mapOf(node, "main.testGroup");
        m_reading.duration(map, "interval", out.interval);
        m_reading.list(map, "input_series", "[]main.series", out.input, [&](const yaml::Node& item) { out.input.push_back(series(item)); });
        m_reading.list(map, "alert_rule_test", "[]main.alertTestCase", out.alertTests,
            [&](const yaml::Node& item) { out.alertTests.push_back(alertTest(item)); });
        m_reading.list(map, "promql_expr_test", "[]main.promqlTestCase", out.exprTests,
            [&](const yaml::Node& item) { out.exprTests.push_back(exprTest(item)); });
        map.read("external_labels", [&](const yaml::Node& item) {
            std::map<std::string, std::string> labels;
            m_reading.labels(item, "map[string]string", labels);
            out.externalLabels = model::Labels::from({labels.begin(), labels.end()});
        });
        map.string("external_url", out.externalUrl);
        map.string("name", out.name);
        map.read("start_timestamp", [&](const yaml::Node& item) { readStart(item, out.start); });
        map.finish();
        return out;
    }

    /// RFC 3339, or seconds since 1970.
    void readStart(const yaml::Node& node, Duration& out)
    {
        constexpr double secondsMax = 8e9; // and the test's own times still fit
        if (!m_reading.traits().isAtLeast(v3_9))
            return m_reading.complaints().add(
                node, "field start_timestamp not found in type main.testGroup: " + knownSinceText(309));
        const auto text = yaml::toString(node, m_reading.complaints());
        if (!text)
            return;
        double number = secondsMax;
        if (const auto time = parseRfc3339(*text))
            number = static_cast<double>(unixMilliseconds(time->instant)) / 1000;
        else if (!goParseFloat(*text, number))
            number = secondsMax;
        if (std::abs(number) < secondsMax)
            out = std::chrono::milliseconds{std::llround(number * 1000)};
        else
            m_reading.refuse(node, "cannot parse " + goQuote(*text) + " to a valid timestamp");
    }

    InputSeries series(const yaml::Node& node)
    {
        InputSeries out;
        auto map = mapOf(node, "main.series");
        map.string("series", out.series);
        map.string("values", out.values);
        map.finish();
        return out;
    }

    AlertTest alertTest(const yaml::Node& node)
    {
        AlertTest out;
        auto map = mapOf(node, "main.alertTestCase");
        m_reading.duration(map, "eval_time", out.evalTime);
        map.string("alertname", out.alertName);
        m_reading.list(map, "exp_alerts", "[]main.alert", out.alerts, [&](const yaml::Node& item) {
            ExpectedAlert alert;
            auto alertMap = mapOf(item, "main.alert");
            std::map<std::string, std::string> labels, annotations;
            alertMap.read("exp_labels", [&](const yaml::Node& texts) { readTexts(texts, labels); });
            alertMap.read("exp_annotations", [&](const yaml::Node& texts) { readTexts(texts, annotations); });
            alertMap.finish();
            alert.labels.assign(labels.begin(), labels.end());
            alert.annotations.assign(annotations.begin(), annotations.end());
            out.alerts.push_back(std::move(alert));
        });
        map.finish();
        return out;
    }

    ExprTest exprTest(const yaml::Node& node)
    {
        ExprTest out;
        auto map = mapOf(node, "main.promqlTestCase");
        map.string("expr", out.expr);
        m_reading.duration(map, "eval_time", out.evalTime);
        m_reading.list(map, "exp_samples", "[]main.sample", out.samples, [&](const yaml::Node& item) {
            ExpectedSample sample;
            auto sampleMap = mapOf(item, "main.sample");
            sampleMap.string("labels", sample.labels);
            sampleMap.number("value", sample.value);
            if (m_reading.traits().isAtLeast(v3_5))
                sampleMap.string("histogram", sample.histogram);
            sampleMap.finish();
            out.samples.push_back(std::move(sample));
        });
        map.finish();
        return out;
    }

    void readTexts(const yaml::Node& node, std::map<std::string, std::string>& out)
    {
        if (node.isNull())
            out.clear();
        yaml::readTexts(node, "map[string]string", m_reading.complaints(), out);
    }

    Reading m_reading;
};

} // namespace

Result<RuleTestFile> readRuleTestFile(std::string_view text, std::string_view file, const Traits& traits)
{
    const auto root = yaml::load(text, file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    return RuleTestReader(file, traits).read(*root);
}

} // namespace halab::prometheus
