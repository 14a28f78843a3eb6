// Tests that `halab test rules` parses and prints numbers with a decimal point, even in a locale with a decimal comma.

#include "app/waiting.h"
#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

class DecimalCommaTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void ruleTestsPassInGermanLocale()
    {
        QTemporaryDir folder;
        const auto compiler = QStandardPaths::findExecutable(QStringLiteral("localedef"));
        const auto locale = folder.filePath(QStringLiteral("de_DE.UTF-8"));
        if (compiler.isEmpty() ||
            QProcess::execute(compiler,
                {QStringLiteral("-i"), QStringLiteral("de_DE"), QStringLiteral("-f"), QStringLiteral("UTF-8"),
                    locale}) != 0)
            QSKIP("no German locale can be made here (Debian's package locales)");
        const auto write = [&folder](const char* name, const char* text) {
            QFile file(folder.filePath(QString::fromLatin1(name)));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0);
        };
        write("rules.yml", R"(groups:
- name: g
  rules:
  - alert: Half
    expr: vector(1.5) > 1.25
    annotations: {said: '{{ printf "%.2f" $value }}'}
)");
        write("tests.yml", R"(rule_files: [rules.yml]
tests:
- alert_rule_test: [{eval_time: 1m, alertname: Half, exp_alerts: [{exp_annotations: {said: "1.50"}}]}]
)");
        QProcess program;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("LOCPATH"), folder.path());
        environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("de_DE.UTF-8"));
        program.setProcessEnvironment(environment);
        program.start(qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"),
            {QStringLiteral("test"), QStringLiteral("rules"), folder.filePath(QStringLiteral("tests.yml"))});
        QVERIFY(program.waitForFinished(halab::test::waitTimeoutMs));
        const auto output = program.readAllStandardOutput() + program.readAllStandardError();
        QVERIFY2(program.exitCode() == 0, output.constData());
    }
};

HALAB_TEST(DecimalCommaTest, "decimal_comma")
#include "decimal_comma_test.moc"
