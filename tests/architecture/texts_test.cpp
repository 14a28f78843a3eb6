#include "architecture/text_rules.h"
#include "support/registry.h"

#include <QDirIterator>
#include <QFile>

using halab::test::checkOutputSanitizing;

/// Runs checkOutputSanitizing() on the sources in engine, app and web, and tests that function with sample code.
class TextsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noSourceBypassesSanitizers()
    {
        const QString root = qEnvironmentVariable("HALAB_SOURCE_DIR");
        if (root.isEmpty())
            QSKIP("HALAB_SOURCE_DIR is not set");
        int files = 0, scripts = 0;
        QStringList messages;
        for (const auto* folder : {"/engine", "/app", "/web"}) {
            QDirIterator walk(root + folder, {"*.h", "*.cpp", "*.js"}, QDir::Files, QDirIterator::Subdirectories);
            while (walk.hasNext()) {
                QFile file(walk.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                ++files;
                scripts += file.fileName().endsWith(".js") ? 1 : 0;
                const auto path = walk.filePath().mid(root.size() + 1).toStdString();
                for (const auto& violation : checkOutputSanitizing(path, file.readAll().toStdString()))
                    messages << QString("%1:%2: %3")
                                    .arg(violation.file.c_str())
                                    .arg(violation.line)
                                    .arg(violation.what.c_str());
            }
        }
        QVERIFY2(files > 50 && scripts > 0, qPrintable(QString("%1 files, %2 scripts").arg(files).arg(scripts)));
        QVERIFY2(messages.isEmpty(), qPrintable("\n" + messages.join('\n')));
    }

    // Tests the checker itself with deliberate violations.
    void plantedViolationsAreFound_data()
    {
        addColumns();
        const auto row = [](const char* path, const char* text) { QTest::newRow(text) << path << text; };
        row("app/cli/run.cpp", "std::printf(\"%s\", name.c_str());");
        row("app/cli/run.cpp", "std::fputs(name.c_str(), stdout);");
        row("app/gui/shell/x.cpp", "qWarning() << name;");
        row("engine/labs/lab/x.cpp", "std::cerr << name;");
        row("app/gui/shell/x.cpp", "label->setTextFormat(Qt::RichText);");
        row("app/gui/shell/x.cpp", "page->setHtml(text);");
        row("app/gui/shell/x.cpp", "label->setText(QString::fromStdString(alert.name));");
        row("app/gui/shell/x.cpp", "setToolTip(tr(\"%1 is silenced\")\n    .arg(QString::fromStdString(name)));");
        row("app/gui/shell/x.cpp", "QMessageBox::warning(this, tr(\"Lab\"), QString::fromStdString(error));");
        row("app/gui/shell/x.cpp", "menu->addAction(lab.title);");
        row("app/gui/shell/x.cpp", "auto* button = new QPushButton(choice, this);");
        row("engine/servers/alertmanager/ui/x.js", "row.innerHTML = alert.name;");
        row("engine/servers/receiver/x.cpp", "send(\"text/html\", \"<p>\" + name);");
    }
    void plantedViolationsAreFound()
    {
        QFETCH(QString, path);
        QFETCH(QString, text);
        QVERIFY(!checkOutputSanitizing(path.toStdString(), text.toStdString()).empty());
    }

    void acceptsSanitizedOutput_data()
    {
        addColumns();
        const auto row = [](const char* path, const char* text) { QTest::newRow(text) << path << text; };
        row("app/common/terminal.cpp", "std::fputs(text, stdout);");
        row("app/cli/run.cpp", "std::snprintf(out, sizeof out, \"%d\", 1); // no printf");
        row("app/gui/shell/x.cpp",
            "label->setText(sanitizeText(alert.name)); m_key = QString::fromStdString(alert.name);");
        row("app/gui/shell/x.cpp",
            "menu->addAction(tr(\"&Copy\"), this); menu->addAction(sanitizeLabel(lab.title), this);");
        row("engine/servers/alertmanager/ui/x.js", "row.textContent = alert.name; // evaluated");
        row("engine/servers/receiver/x.cpp",
            "#include \"base/html.h\"\nsend(\"text/html\", \"<p>\" + escapeHtml(name));");
    }
    void acceptsSanitizedOutput()
    {
        QFETCH(QString, path);
        QFETCH(QString, text);
        const auto violations = checkOutputSanitizing(path.toStdString(), text.toStdString());
        QVERIFY2(violations.empty(), violations.empty() ? "" : violations.front().what.c_str());
    }

private:
    static void addColumns()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("text");
    }
};

HALAB_TEST(TextsTest, "texts")
#include "texts_test.moc"
