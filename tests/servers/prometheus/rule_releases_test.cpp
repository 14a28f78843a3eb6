// Tests release differences in rules: the validation messages for rule files, query_offset, and group labels.

#include "prometheus/bench.h"
#include "prometheus/config/rule_file.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;
using namespace std::chrono_literals;

namespace {

/// Returns a rule file that contains only `ruleYaml`.
QString singleRuleFile(const QString& ruleYaml) { return "groups:\n- name: a\n  rules:\n  - " + ruleYaml + "\n"; }

constexpr char offsetConfig[] = R"(
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [rules.yml]
)";

constexpr char offsetRules[] = R"yaml(
groups:
- name: own
  query_offset: 7s
  labels: {team: sre, tier: low}
  rules:
  - {record: own, expr: "vector(time())", labels: {tier: high}}
- name: none
  query_offset: 0s
  rules:
  - {record: none, expr: "vector(time())"}
)yaml";

} // namespace

class RuleReleasesTest : public QObject {
    Q_OBJECT

    /// Parses a rule file as `release` does. Returns "good" or the error message.
    static QString validate(const QString& text, const char* release)
    {
        const auto& traits = *findRelease(release);
        const auto groups = readRuleFile(text.toStdString(), "F", traits, *traits.semantics);
        return groups ? QStringLiteral("good") : QString::fromStdString(groups.error().message);
    }

private Q_SLOTS:
    void reportsErrorsLikeEachRelease_data()
    {
        for (const char* column : {"text", "v2_42", "v2_53", "v3_5"})
            QTest::addColumn<QString>(column);
        const auto row = [](const char* name, const QString& text, const char* v2_42, const char* v2_53,
                             const char* v3_5) { QTest::newRow(name) << text << v2_42 << v2_53 << v3_5; };
        const auto rowChangedIn3x = [&](const char* name, const QString& text, const char* before, const char* v3_5) {
            row(name, text, before, before, v3_5);
        };
        rowChangedIn3x("a name with a dot", singleRuleFile("{record: a.b, expr: b}"),
            "F: 4:14: group \"a\", rule 1, \"a.b\": invalid recording rule name: a.b", "good");
        rowChangedIn3x("braces", singleRuleFile("{record: 'a{b}', expr: b}"),
            "F: 4:14: group \"a\", rule 1, \"a{b}\": invalid recording rule name: a{b}",
            "F: 4:14: group \"a\", rule 1, \"a{b}\": braces present in the recording rule name; should it be in expr?: "
            "a{b}");
        rowChangedIn3x("labels and annotations",
            singleRuleFile("{alert: a, expr: b, labels: {a.b: c}, annotations: {x y: z}}"),
            "F: group \"a\", rule 1, \"a\": invalid label name: a.b\n"
            "F: group \"a\", rule 1, \"a\": invalid annotation name: x y",
            "good");
        row("neither", singleRuleFile("{expr: b}"),
            "F: 0:0: group \"a\", rule 1, \"\": one of 'record' or 'alert' must be set",
            "F: 0:0: 0:0: group \"a\", rule 1, \"\": one of 'record' or 'alert' must be set",
            "F: 0:0: 0:0: group \"a\", rule 1, \"\": one of 'record' or 'alert' must be set");
        rowChangedIn3x("a group twice", "groups:\n- name: a\n- name: a\n",
            "F: 3:3: groupname: \"a\" is repeated in the same file",
            "F: 0:0: groupname: \"a\" is repeated in the same file");
        rowChangedIn3x("an unknown key", singleRuleFile("{record: a, expr: b, bar: 2}"),
            "F: yaml: unmarshal errors:\n  line 4: field bar not found in type rulefmt.RuleNode",
            "F: yaml: unmarshal errors:\n  line 4: field bar not found in type rulefmt.Rule");
        rowChangedIn3x("a wrong type", "groups:\n- name: a\n  limit: x\n",
            "F: yaml: unmarshal errors:\n  line 3: cannot unmarshal !!str `x` into int",
            "F: yaml: unmarshal errors:\n  line 3: cannot unmarshal !!str `x` into int\n"
            "F: yaml: unmarshal errors:\n  line 3: cannot unmarshal !!str `x` into int");
        rowChangedIn3x("the syntax of 3.x", singleRuleFile("{record: a, expr: 'b > 5m'}"),
            "F: 4:23: group \"a\", rule 1, \"a\": could not parse expression: 1:5: parse error: unexpected duration "
            "\"5m\"",
            "good");
        row("a key that came later", "groups:\n- name: a\n  query_offset: 7s\n",
            "F: yaml: unmarshal errors:\n  line 3: field query_offset not found in type rulefmt.RuleGroup: it is known "
            "since "
            "2.53, start with --like=3.5",
            "good", "good");
        rowChangedIn3x("labels of a group", "groups:\n- name: a\n  labels: {__name__: x}\n",
            "F: yaml: unmarshal errors:\n  line 3: field labels not found in type rulefmt.RuleGroup: it is known since "
            "3.0, "
            "start with --like=3.5",
            "F: invalid label name: __name__");
    }
    void reportsErrorsLikeEachRelease()
    {
        QFETCH(QString, text);
        QTEST(validate(text, "2.42"), "v2_42");
        QTEST(validate(text, "2.53"), "v2_53");
        QTEST(validate(text, "3.5"), "v3_5");
    }

    void appliesQueryOffsetAndGroupLabels()
    {
        test::Bench bench;
        Options options{defaultRelease()};
        options.like = "3.5";
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", offsetConfig}, {"rules.yml", offsetRules}}, options));
        bench.pass(12s);
        // The recorded value is the query time, which is also the sample's timestamp.
        const auto lag = [&](const char* name) {
            const auto result = bench.query("p", std::string("time() - timestamp(") + name + ")");
            return result.isEmpty() ? -1 : result.front().section(' ', -1).toDouble();
        };
        QVERIFY2(lag("own") >= 7 && lag("own") < 8.5, qPrintable(QString::number(lag("own"))));
        QVERIFY2(lag("none") >= 0 && lag("none") < 1.5, qPrintable(QString::number(lag("none"))));
        const auto own = bench.query("p", "own - timestamp(own)");
        QCOMPARE(own.size(), 1);
        QVERIFY2(std::abs(own.front().section(' ', -1).toDouble()) < 0.01, qPrintable(own.front()));
        QVERIFY2(
            own.front().contains("team=\"sre\"") && own.front().contains("tier=\"high\""), qPrintable(own.front()));
    }
};

HALAB_TEST(RuleReleasesTest, "rule_releases")
#include "rule_releases_test.moc"
