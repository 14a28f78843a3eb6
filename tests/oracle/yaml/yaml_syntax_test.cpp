// Compares our YAML parser with upstream's on slightly corrupted files, unusual line endings and other encodings. Both
// parsers must accept the same files. Their error messages may differ for up to 2% of the corrupted configurations, for
// two reasons. The parsers may find two errors in a different order. Also, libyaml reports a separate error for a colon
// directly before a bracket.
//
// HALAB_SEED sets the seed, and HALAB_CASES sets the number of cases.

#include "oracle/check_config.h"
#include "oracle/config_random.h"
#include "prometheus/config/rule_file.h"
#include "support/registry.h"

#include <QStringEncoder>

#include <random>

using namespace halab;
using namespace halab::test;

namespace yaml_syntax {

constexpr char seedAlertmanagerYaml[] = "# who is told\n"
                                        "global: {resolve_timeout: 5m}\n"
                                        "route:\n"
                                        "  receiver: r\n"
                                        "  group_by: [a, 'b']\n"
                                        "  routes:\n"
                                        "  - &a\n"
                                        "    matchers:\n"
                                        "    - a=b\n"
                                        "    - \"c=d\"\n"
                                        "    continue: true # and on\n"
                                        "  - <<: *a\n"
                                        "    receiver: é\n"
                                        "receivers:\n"
                                        "- name: r\n"
                                        "- name: é\n"
                                        "  slack_configs:\n"
                                        "  - api_url: http://x/y?z\n"
                                        "    title: |\n"
                                        "      one\n"
                                        "\n"
                                        "      two\n"
                                        "    text: >-\n"
                                        "      folded\n"
                                        "      text\n";

constexpr char seedRuleYaml[] = "groups:\n"
                                "- name: g\n"
                                "  rules:\n"
                                "  - &r\n"
                                "    alert: A\n"
                                "    expr: |\n"
                                "      up ==\n"
                                "        0\n"
                                "    labels: {a: b, 'c': \"d\"}\n"
                                "  - <<: *r\n"
                                "    alert: B # second\n";

/// Corrupts YAML text with random deletions, truncations and insertions.
class YamlMutator {
public:
    explicit YamlMutator(std::uint32_t seed)
        : m_random(seed)
    {
    }

    QByteArray mutate(QByteArray text)
    {
        static const QByteArrayList pieces{"\t", " ", "  ", "\n", "\r", "\r\n", ":", ": ", "-", "- ", "#", " #", "'",
            "\"", "[", "]", "{", "}", ",", "&a ", "*a", "*b", "!", "!!int ", "!!str ", "|", ">", "%", "%YAML 1.1\n",
            "\n---\n", "\n...\n", "? ", "@", "`", "\\", "\xc2\x85", "\xe2\x80\xa8", "\xef\xbb\xbf", "\x01", "\xff",
            "\xc3", "~", "<<: ", "é", "x"};
        for (int i = 1 + randomBelow(3); i > 0; --i) {
            const auto offset = randomBelow(static_cast<int>(text.size()));
            switch (randomBelow(3)) {
            case 0:
                text.remove(offset, 1 + randomBelow(6));
                break;
            case 1:
                text.truncate(offset);
                break;
            default:
                text.insert(offset, pieces[randomBelow(static_cast<int>(pieces.size()))]);
            }
        }
        if (randomBelow(10) == 0)
            text.replace("\n", randomBelow(2) == 0 ? "\r\n" : "\r");
        return text;
    }

private:
    int randomBelow(int limit) { return limit <= 0 ? 0 : static_cast<int>(m_random() % static_cast<unsigned>(limit)); }

    std::mt19937 m_random;
};

QByteArray encodeWithBom(const QByteArray& text, QStringConverter::Encoding encoding)
{
    QStringEncoder encoder(encoding, QStringConverter::Flag::WriteBom);
    return encoder(QString::fromUtf8(text));
}

/// Runs amtool and our parser on each text. Returns a report of the texts that one accepts and the other rejects.
/// Increments `messageMismatches` whenever their verdicts or messages differ. Texts that crash amtool are skipped.
QByteArray acceptanceDifferences(const std::vector<QByteArray>& texts, int& messageMismatches)
{
    const QTemporaryDir folder;
    const auto paths = writeConfigs(folder, texts);
    const auto real = realVerdicts(paths);
    const QString accepted = "SUCCESS";
    QByteArrayList differences;
    for (std::size_t i = 0; i < texts.size(); ++i) {
        const auto& theirs = real[static_cast<qsizetype>(i)];
        const auto ours = ourVerdict(texts[i], paths[static_cast<qsizetype>(i)]);
        if (theirs == crash || theirs == ours)
            continue;
        if (theirs == accepted || ours == accepted)
            differences << "--- " + texts[i] + "\n  theirs: " + theirs.toUtf8() + "\n  ours:   " + ours.toUtf8() + "\n";
        ++messageMismatches;
    }
    return summary(differences);
}

} // namespace yaml_syntax

using namespace yaml_syntax;

class YamlSyntaxTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("amtool").isEmpty())
            QSKIP("amtool is not installed");
        m_seed = RandomConfig::seed();
        qInfo("seed %u", m_seed);
    }

    void lineEndingsAndEncodingsMatchUpstream()
    {
        const QByteArray file = seedAlertmanagerYaml;
        std::vector<QByteArray> texts{file.chopped(1), file + "receivers:", file + "templates:", file + "---\n[",
            file + "...\nx: [", file + "# end", file + "  ", file + "\t", file + "\n\n \n", "\xef\xbb\xbf" + file,
            "---\n" + file, "--- \n" + file, "---", "...", "#", " ", "\t", "\n", "\xef\xbb\xbf", "\xff\xfe", "\xff",
            "a", "a:", "-", "?", ":", "[", "{}", "[]", "%YAML 1.1\n---\n" + file, "%YAML 1.2\n---\n" + file,
            "%TAG ! x\n---\n" + file, encodeWithBom(file, QStringConverter::Utf16LE),
            encodeWithBom(file, QStringConverter::Utf16BE), encodeWithBom(file, QStringConverter::Utf16LE).chopped(1),
            encodeWithBom(file, QStringConverter::Utf16BE).mid(2), encodeWithBom(file, QStringConverter::Utf32LE),
            encodeWithBom(file + "foo: 1\n", QStringConverter::Utf16LE),
            encodeWithBom(file, QStringConverter::Utf16LE) + QByteArray("\x00\xd8", 2),
            encodeWithBom(file, QStringConverter::Utf16LE) + QByteArray("\x00\xdc", 2),
            QString::fromUtf8(file).toLatin1()};
        for (const char* end : {"\r\n", "\r", "\xc2\x85", "\xe2\x80\xa8", "\xe2\x80\xa9"}) {
            auto text = file;
            texts.push_back(text.replace("\n", end));
            texts.push_back(text + "foo: 1");
        }
        int messageMismatches = 0;
        const auto differences = acceptanceDifferences(texts, messageMismatches);
        QVERIFY2(differences.isEmpty(), differences.constData());
        QCOMPARE(messageMismatches, 0);
    }

    void corruptConfigVerdictsMatchUpstream()
    {
        YamlMutator mutator(m_seed);
        std::vector<QByteArray> texts;
        for (int i = 0; i < RandomConfig::cases(1200); ++i) {
            auto text = mutator.mutate(seedAlertmanagerYaml);
            if (!text.contains("!a,")) // a comma ends this tag in libyaml, but not in go-yaml
                texts.push_back(std::move(text));
        }
        int messageMismatches = 0;
        const auto differences = acceptanceDifferences(texts, messageMismatches);
        QVERIFY2(differences.isEmpty(), ("seed " + QByteArray::number(m_seed) + "\n" + differences).constData());
        const auto mismatchesMax = static_cast<int>(texts.size()) / 50;
        QVERIFY2(messageMismatches <= mismatchesMax,
            ("seed " + QByteArray::number(m_seed) + ": " + QByteArray::number(messageMismatches)).constData());
    }

    /// HA Lab and promtool must agree on whether a randomly corrupted rule file is valid. Error messages are not
    /// compared, because promtool parses rule files with go-yaml v3, whose messages differ more from ours.
    void corruptRuleVerdictsMatchUpstream()
    {
        if (findInstalledProgram("promtool").isEmpty())
            QSKIP("promtool is not installed");
        YamlMutator mutator(m_seed);
        const auto file = m_folder.filePath("rules.yml");
        for (int i = 0; i < RandomConfig::cases(1200) / 20; ++i) {
            const auto text = mutator.mutate(seedRuleYaml);
            if (text.contains("expr: !!"))
                continue; // upstream ignores a tag on an expression
            writeFile(file, text);
            const auto theirs = run(findInstalledProgram("promtool"), {"check", "rules", file});
            const auto ours = prometheus::readRuleFile(
                text.toStdString(), file.toStdString(), prometheus::defaultRelease(), promql::Semantics::v2_42);
            const auto ourError = ours ? QByteArray() : QByteArray::fromStdString(ours.error().message);
            QVERIFY2((theirs.code == 0) == ours.has_value(),
                ("seed " + QByteArray::number(m_seed) + "\n" + text + "\n  theirs: " + theirs.err +
                    "\n  ours:   " + ourError)
                    .constData());
        }
    }

private:
    QTemporaryDir m_folder;
    std::uint32_t m_seed = 0;
};

HALAB_TEST(YamlSyntaxTest, "yaml_syntax")
#include "yaml_syntax_test.moc"
