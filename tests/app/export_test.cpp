// Tests the export page: its questions, the annotated file preview, and saving without overwriting other files.

#include "app/lab_window.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_questions.h"
#include "gui/operate/export/pair_list.h"
#include "gui/operate/export/reasoned_text.h"
#include "support/registry.h"

#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace {

QByteArray contents(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Selects the row with `id`, as a click would.
void choose(PairList& list, const QString& id)
{
    for (int row = 0; row < list.count() && list.current() != id; ++row)
        list.setCurrentRow(row);
    QCOMPARE(list.current(), id);
}

} // namespace

class ExportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    /// The lab is paused while the export page is open.
    void byKeyboard()
    {
        LabWindow lab;
        Student student(lab.window());
        auto* page = open(lab, student);
        QVERIFY(lab.window().controller().isPaused());
        QCOMPARE(page->questions()->targets()->current(), QStringLiteral("compose"));
        QVERIFY(page->questions()->targets()->hasFocus());
        student.key(Qt::Key_Down);
        QCOMPARE(page->questions()->targets()->current(), QStringLiteral("compose-two-machines"));
        QVERIFY(student.find(QStringLiteral("exportMachine1")));
        student.key(Qt::Key_Up);
        QVERIFY(student.tabTo([&](const QWidget* widget) { return widget == page->files(); }));
        while (page->files()->current() != QStringLiteral("conf/prometheus.yml"))
            student.key(Qt::Key_Down);
        student.key(Qt::Key_F8);
        QVERIFY(page->text()->hasFocus());
        QVERIFY2(page->text()->accessibleDescription().contains(QStringLiteral("added")),
            qPrintable(page->text()->accessibleDescription()));
        student.key(Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), page->text()->text());
        student.key(Qt::Key_Escape);
        QVERIFY(lab.window().isInLab());
        QVERIFY(!lab.window().controller().isPaused());
    }

    /// Files are written byte for byte. Replacing an earlier export needs confirmation, and unrelated files are left
    /// alone.
    void itIsWritten()
    {
        const QTemporaryDir folder;
        LabWindow lab;
        Student student(lab.window());
        auto* page = open(lab, student);
        choose(*page->files(), QStringLiteral("conf/prometheus.yml"));
        const auto target = folder.filePath(QStringLiteral("pair"));
        page->save(target); // deferred until the export has been verified
        QVERIFY(student.waitFor([&] { return page->isTried(); }));
        QVERIFY(student.find<QLabel>(QStringLiteral("exportChecked"))->text().contains(QStringLiteral("8 of 8")));
        QVERIFY(contents(target + QStringLiteral("/README.md")).contains("Holds after"));
        const auto* done = student.find(QStringLiteral("exportOpen"));
        QVERIFY(done && done->hasFocus());
        QCOMPARE(QString::fromUtf8(contents(target + QStringLiteral("/conf/rules.yml"))),
            QString::fromUtf8(contents(LabWindow::labs() + QStringLiteral("/../conf/high_availability/rules.yml"))));
        QVERIFY(contents(target + QStringLiteral("/README.md")).startsWith("Written by HA Lab"));

        QVERIFY(QFile::remove(target + QStringLiteral("/compose.yaml")));
        page->save(target); // asks for confirmation
        auto* question = student.waitFor([] { return QApplication::activeModalWidget() != nullptr; })
            ? QApplication::activeModalWidget()
            : nullptr;
        QVERIFY(question);
        QVERIFY(!QFile::exists(target + QStringLiteral("/compose.yaml")));
        question->close();

        const auto taken = folder.filePath(QStringLiteral("taken"));
        QVERIFY(QDir().mkpath(taken));
        QFile mine(taken + QStringLiteral("/mine.txt"));
        QVERIFY(mine.open(QIODevice::WriteOnly) && mine.write("mine") == 4);
        mine.close();
        page->save(taken);
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QApplication::activeModalWidget()->close();
        QCOMPARE(QDir(taken).entryList(QDir::Files).size(), 1);
    }

    /// An invalid value is marked with the reason, and the file preview ignores it.
    void wrongAnswers()
    {
        LabWindow lab;
        Student student(lab.window());
        auto* page = open(lab, student);
        page->questions()->targets()->setFocus();
        student.key(Qt::Key_End);
        while (page->questions()->targets()->current() != QStringLiteral("debian"))
            student.key(Qt::Key_Up);
        auto* where = student.find<QLineEdit>(QStringLiteral("exportNotifications"));
        const auto* mistake = student.find<QLabel>(QStringLiteral("exportMistake"));
        QVERIFY2(mistake, "the lab's webhook does not exist on real machines");
        student.click(where);
        student.type(QStringLiteral("pager"));
        QCOMPARE(where->property("state").toString(), QStringLiteral("wrong"));
        lab.pictures(QStringLiteral("export-wrong"));
        where->setText(QStringLiteral("https://pager.example/hook"));
        QVERIFY2(mistake->isVisible(), "the heartbeat still goes to the lab's webhook");
        student.find<QLineEdit>(QStringLiteral("exportHeartbeat"))->setText(QStringLiteral("https://beat.example/1"));
        QVERIFY(where->property("state").toString().isEmpty());
        QVERIFY2(!mistake->isVisible(), qPrintable(mistake->text()));
        QVERIFY(student.find<QLabel>(QStringLiteral("exportChecked"))->text().contains(QStringLiteral("No errors")));
    }

    void pictures_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("large") << QSize(1440, 900) << 1.0;
        QTest::newRow("small") << QSize(1024, 640) << 1.0;
        QTest::newRow("large-200") << QSize(1440, 900) << 2.0;
    }

    void pictures()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        LabWindow lab(size);
        Student student(lab.window());
        auto* page = open(lab, student);
        choose(*page->files(), QStringLiteral("conf/prometheus.yml"));
        QVERIFY(student.waitFor([&] { return page->isTried(); }));
        const auto name = QStringLiteral("export-") + QString::fromLatin1(QTest::currentDataTag());
        lab.pictures(name);
        for (const auto* part : {"tab:questions", "tab:file", "tab:proof"}) {
            auto* tab = student.find(QString::fromLatin1(part));
            if (!tab)
                continue;
            student.click(tab);
            lab.picture(name + u'-' + QString::fromLatin1(part).mid(4));
        }
    }

private:
    static ExportPage* open(LabWindow& lab, Student& student)
    {
        lab.open(QStringLiteral("lose-one-prometheus"));
        [&] { QVERIFY2(student.reaches(QStringLiteral("predict")), student.story()); }();
        student.key(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        // The page appears only after the nodes have reported their current files.
        student.waitFor(
            [&] { return lab.window().exporting().page() && lab.window().exporting().page()->isVisible(); });
        return lab.window().exporting().page();
    }
};

HALAB_TEST(ExportTest, "export")
#include "export_test.moc"
