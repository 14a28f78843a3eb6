// Tests the merge of two versions of a YAML file by their entries.

#include "base/edit/yaml_merge.h"
#include "base/text.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;

class YamlMergeTest : public QObject {
    Q_OBJECT

    static std::optional<edit::YamlMerge> merge(
        const QString& base, const QString& ours, const QString& theirs, edit::MergeSide winner)
    {
        const auto checksums = edit::checksumYaml(base.toStdString(), edit::ChecksumDepth::Entries);
        return edit::mergeYaml(checksums.value(), ours.toStdString(), theirs.toStdString(), winner);
    }

    static void addColumns()
    {
        for (const char* name : {"base", "ours", "theirs", "expected"})
            QTest::addColumn<QString>(name);
    }

private Q_SLOTS:
    static void mergesDifferentEntries_data()
    {
        addColumns();
        const QString a = "- alert: A\n  for: 1m\n", b = "- alert: B\n  for: 1m\n", slowB = "- alert: B\n  for: 2h\n";
        QTest::newRow("sorted") << a + b << b + a << a + slowB << slowB + a;
        QTest::newRow("comments") << b << "# above\n- alert: B\n  # inside\n  for: 1m # after\n"
                                  << slowB << "# above\n- alert: B\n  # inside\n  for: 2h # after\n";
        QTest::newRow("first key removed") << "- for: 1m\n  alert: B\n"
                                           << "- for: 1m\n  alert: B # mine\n"
                                           << "- alert: B\n"
                                           << "- alert: B # mine\n";
        QTest::newRow("indented lists") << "jobs:\n- job_name: a\n"
                                        << "jobs:\n  - job_name: a\n"
                                        << "jobs:\n- job_name: a\n# new\n- job_name: b\n  list:\n  - x\n"
                                        << "jobs:\n  - job_name: a\n  # new\n  - job_name: b\n    list:\n      - x\n";
        QTest::newRow("block of text") << a << a + b << "- alert: A\n  for: 1m\n  expr: |\n    up\n     # no comment\n"
                                       << "- alert: A\n  for: 1m\n  expr: |\n    up\n     # no comment\n" + b;
        QTest::newRow("flow style") << a + b << "[{alert: A, for: 5m}, {alert: B, for: 1m}]\n"
                                    << a + slowB << "- alert: A\n  for: 5m\n" + slowB;
        QTest::newRow("each removes one") << "rules:\n" + a + b << "rules:\n" + a << "rules:\n" + b << "rules: []\n";
        QTest::newRow("renamed") << a + b << "- alert: C\n  for: 1m\n" + b << a + slowB
                                 << "- alert: C\n  for: 1m\n" + slowB;
        QTest::newRow("namesakes") << b + slowB << slowB + "- alert: B\n  for: 3m\n"
                                   << b + "- alert: B\n  for: 9h\n"
                                   << "- alert: B\n  for: 9h\n- alert: B\n  for: 3m\n";
        QTest::newRow("both add a list") << "a: 1\n"
                                         << "a: 1\ninhibit_rules:\n- equal: [x]\n"
                                         << "a: 1\ninhibit_rules:\n- equal: [y]\n"
                                         << "a: 1\ninhibit_rules:\n- equal: [x]\n- equal: [y]\n";
        const QString x = "- matchers: [x=1]\n", y = "- matchers: [y=1]\n", z = "- matchers: [z=1]\n";
        QTest::newRow("our route stays first")
            << "routes:\n" + z << "routes:\n" + x + z << "routes:\n" + y + z << "routes:\n" + x + y + z;
        QTest::newRow("routes reordered")
            << "routes:\n" + x + y << "routes:\n" + x + y + z << "routes:\n" + y + x << "routes:\n" + y + x + z;
        const QString secret = "apiVersion: v1\nkind: Secret\ndata:\n  a.yaml: |\n    one: %1\n    two: %2\n",
                      service = "apiVersion: v1\nkind: Service\n";
        QTest::newRow("embedded file") << secret.arg(1).arg(2) + "---\n" + service
                                       << "# mine\n---\n" + service + "---\n" + secret.arg(5).arg(2)
                                       << secret.arg(1).arg(6) + "---\n" + service
                                       << "# mine\n---\n" + service + "---\n" + secret.arg(5).arg(6);
        QTest::newRow("merge key") << "a: &a {x: 1}\nb:\n  y: 1\n  <<: *a\nc: 1\n"
                                   << "a: &a {x: 1}\nb:\n  y: 2\n  <<: *a\nc: 1\n"
                                   << "a: &a {x: 1}\nb:\n  y: 1\n  <<: *a\nc: 3\n"
                                   << "a: &a {x: 1}\nb:\n  y: 2\n  <<: *a\nc: 3\n";
    }
    static void mergesDifferentEntries()
    {
        QFETCH(const QString, base);
        QFETCH(const QString, ours);
        QFETCH(const QString, theirs);
        const auto merged = merge(base, ours, theirs, edit::MergeSide::Ours);
        QVERIFY(merged && merged->conflicts.empty());
        QTEST(QString::fromStdString(merged->text), "expected");
    }

    static void reportsOneConflict_data()
    {
        addColumns(); // `expected` is the line and the title
        const QString a = "- alert: A\n  for: 1m\n";
        QTest::newRow("two keys of a rule") << a << a + "  x: 1\n"
                                            << a + "  y: 1\n"
                                            << "1 A";
        QTest::newRow("the same new key") << "a: 1\n"
                                          << "a: 1\nb: 1h\n"
                                          << "b: 2h\na: 1\n"
                                          << "2 b";
        QTest::newRow("the same new name") << a << a + "- name: B\n  x: 1\n"
                                           << a + "- name: B\n  x: 2\n"
                                           << "3 B";
        QTest::newRow("deleted and changed") << "rules:\n" + a << "rules: []\n"
                                             << "rules:\n" + a + "  y: 1\n"
                                             << "1 A";
        QTest::newRow("renamed and deleted") << a << "- alert: B\n  for: 1m\n"
                                             << "[]\n"
                                             << "1 B";
        QTest::newRow("renamed twice") << a << "- alert: B\n  for: 1m\n"
                                       << "- alert: C\n  for: 1m\n"
                                       << "1 B";
        QTest::newRow("a service") << "services:\n  p: {a: 1}\n"
                                   << "services:\n  p: {a: 2}\n"
                                   << "services:\n  p: {a: 1, b: 1}\n"
                                   << "2 p";
        const QString routes = "routes:\n- matchers: [%1]\n- matchers: [%2]\n- matchers: [%3]\n";
        QTest::newRow("two orders of routes")
            << routes.arg("a", "b", "c") << routes.arg("b", "a", "c") << routes.arg("a", "c", "b") << "1 routes";
    }
    static void reportsOneConflict()
    {
        QFETCH(const QString, base);
        QFETCH(const QString, ours);
        QFETCH(const QString, theirs);
        const auto checksumOf = [](const std::string& text) {
            return edit::checksumYaml(text, edit::ChecksumDepth::Entries)->checksum;
        };
        for (const auto& [winner, text] : {std::pair(edit::MergeSide::Ours, ours), {edit::MergeSide::Theirs, theirs}}) {
            const auto merged = merge(base, ours, theirs, winner);
            QVERIFY(merged && merged->conflicts.size() == 1);
            const edit::MergeConflict& conflict = merged->conflicts.front();
            QTEST(QString::fromStdString(std::to_string(conflict.line) + ' ' + conflict.title), "expected");
            QVERIFY2(checksumOf(merged->text) == checksumOf(text.toStdString()), merged->text.c_str());
        }
    }

    static void refusesToChangeAnAliasByAccident()
    {
        QVERIFY(!merge("a: [1]\n", "a: &a [1]\nb: *a\n", "a: [2]\n", edit::MergeSide::Ours));
        QVERIFY(!merge("a: 1\n", "a: [\n", "a: 2\n", edit::MergeSide::Ours));
    }
};

HALAB_TEST(YamlMergeTest, "yaml_merge")
#include "yaml_merge_test.moc"
