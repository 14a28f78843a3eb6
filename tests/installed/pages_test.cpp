#include "installed/installation.h"
#include "support/registry.h"

#include <QRegularExpression>

using namespace halab::test;

/// What a desktop and `man` read.
class InstalledPagesTest : public QObject {
    Q_OBJECT

    Installation m_installed;

    QString page(const QString& name) const
    {
        const auto read = run("gzip", {"-dc", m_installed.root() + "/share/man/man1/" + name + ".1.gz"});
        return QString::fromUtf8(read.out).remove('\\');
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_installed.made().code == 0, qPrintable(said(m_installed.made()))); }

    void thereIsAPageForEachSubcommand()
    {
        const auto help = QString::fromUtf8(m_installed.play("halab", {"--help"}).out);
        const auto main = page("halab");
        static const QRegularExpression line("^  ([a-z]+) +\\w", QRegularExpression::MultilineOption);
        int commands = 0;
        for (const auto& match : line.globalMatch(help)) {
            const auto name = "halab-" + match.captured(1);
            QVERIFY2(main.contains(".BR " + name), qPrintable(name + " is not in halab(1)"));
            QVERIFY2(QDir(m_installed.root() + "/share/man/man1").entryList({name + "*.1.gz"}).size() ==
                    (name == u"halab-test" ? 2 : 1),
                qPrintable(name));
            ++commands;
        }
        QVERIFY2(commands >= 7, qPrintable(help));
    }

    /// The pages are made by the programs that they describe; this finds one that was not made anew.
    void everyFlagIsInItsPage_data()
    {
        QTest::addColumn<QStringList>("command");
        for (const char* command :
            {"run", "grade", "replay", "report", "new", "lint", "check", "drill", "export", "draw", "labs", "explain",
                "prometheus", "alertmanager", "receiver", "serve", "pack", "test rules", "test notifications"})
            QTest::newRow(command) << QString(command).split(' ');
    }
    void everyFlagIsInItsPage()
    {
        QFETCH(QStringList, command);
        const auto help = QString::fromUtf8(m_installed.play("halab", command + QStringList{"--help"}).out);
        const auto text = page("halab-" + command.join('-'));
        static const QRegularExpression flag("^(?:  -h, |      )--([^ =\n]+)", QRegularExpression::MultilineOption);
        QVERIFY(flag.match(help).hasMatch());
        for (const auto& match : flag.globalMatch(help))
            if (match.captured(1) != "version")
                QVERIFY2(text.contains("--" + match.captured(1) + "fR"), qPrintable(match.captured()));
    }

    void whatJudgesThemHasNoComplaint_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<QStringList>("arguments");
        const auto share = m_installed.root() + "/share/";
        QTest::newRow("desktop entry") << "desktop-file-validate"
                                       << QStringList{share + "applications/io.github.halab.HALab.desktop"};
        QTest::newRow("AppStream") << "appstreamcli"
                                   << QStringList{"validate", "--no-net",
                                          share + "metainfo/io.github.halab.HALab.metainfo.xml"};
        for (const auto& name : QDir(share + "man/man1").entryList({"*.gz"})) {
            const auto file = share + "man/man1/" + name;
            if (name == "halab-window.1.gz") // says only that halab(1) is its page
                continue;
            QTest::newRow(qPrintable("groff " + name))
                << "groff" << QStringList{"-ww", "-man", "-Tutf8", "-z", "-I" + share + "man", file};
            QTest::newRow(qPrintable("mandoc " + name)) << "mandoc" << QStringList{"-Tlint", "-Werror", file};
        }
    }
    void whatJudgesThemHasNoComplaint()
    {
        QFETCH(QString, program);
        QFETCH(QStringList, arguments);
        if (installed(program).isEmpty())
            QSKIP(qPrintable(program + " is not installed"));
        if (program == "groff") { // it reads no compressed files
            const auto plain = m_installed.home() + "/page.1";
            writeFile(plain, run("gzip", {"-dc", arguments.last()}).out);
            arguments.last() = plain;
        }
        const auto judged = run(program, arguments);
        QVERIFY2(judged.code == 0, qPrintable(said(judged)));
        if (program == "groff")
            QCOMPARE(judged.err, QByteArray());
    }
};

HALAB_TEST(InstalledPagesTest, "pages")
#include "pages_test.moc"
