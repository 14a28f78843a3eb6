// Tests saving a run as a recording, and opening, comparing and reporting on the saved file.

#include "app/lab_window.h"
#include "gui/kit/widgets/card_list.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/topology/node_table.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/recording_files.h"
#include "gui/workspace/recordings/recording_page.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QLabel>
#include <QProcess>
#include <QPushButton>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class RecordingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(m_student->getsSolvedUpTo(QStringLiteral("finished")), m_student->story());
        // more events arrive while the file is written
        m_eventCountAtSave = m_lab->page().events()->model()->events().size();
        QByteArray file;
        m_lab->window().controller().fetchRecording(this, [&](const QByteArray& bytes) { file = bytes; });
        QVERIFY(m_student->waitFor([&] { return !file.isEmpty(); }));
        write(path("run.halab"), file);
    }

    void cleanupTestCase()
    {
        m_student.reset();
        m_lab.reset();
    }

    void finishCardOffersReportAndRecording()
    {
        QVERIFY(m_student->find(QStringLiteral("finishReport")));
        QVERIFY(m_student->find(QStringLiteral("finishRecording")));
        m_lab->pictures(QStringLiteral("recording-finish"));
    }

    void opensRecordingWithAllViews()
    {
        auto* page = openRecording();
        QVERIFY(page->isVisible());
        QVERIFY(!page->panes()->rewind()->isLive());
        QCOMPARE(m_lab->window().findChildren<LabController*>().size(), 1); // a recording starts no second lab
        QCOMPARE(page->recording()->lab.id, std::string("lose-one-prometheus"));
        const auto shownCount = page->panes()->events()->model()->events().size();
        QVERIFY2(shownCount >= m_eventCountAtSave,
            qPrintable(QStringLiteral("%1 of %2").arg(shownCount).arg(m_eventCountAtSave)));
        const auto* score = m_student->find<QLabel>(QStringLiteral("recordedScore"));
        QVERIFY(score && score->text().startsWith(QString::number(page->recording()->result.score)));
        const auto* lanes = page->panes()->rewind()->sequence()->view();
        QVERIFY2(m_student->waitFor([&] { return lanes->scale().to > lanes->scale().from; }), "empty lanes");
        const auto stopped = firstEventOfKind(*page, kind::nodeStopped).at;
        page->panes()->rewind()->playhead().goTo(stopped - std::chrono::seconds{1});
        QVERIFY(m_student->waitFor([&] { return nodeRowText(*page, "prometheus-2").contains(u"up"); }));
        page->panes()->rewind()->playhead().goTo(stopped + std::chrono::milliseconds{400});
        QVERIFY(m_student->waitFor([&] { return nodeRowText(*page, "prometheus-2").contains(u"stopped"); }));
        // The nodes' API responses are recorded too.
        page->panes()->selectNode(QStringLiteral("prometheus-1"));
        page->panes()->panes()->showPage(QStringLiteral("node"));
        page->panes()->inspector()->tabs()->setCurrent(QStringLiteral("alerts"));
        page->panes()->rewind()->goToEvent(firstEventOfKind(*page, kind::alertFiring).id);
        page->panes()->rewind()->playhead().goTo(
            firstEventOfKind(*page, kind::alertFiring).at + std::chrono::seconds{2});
        QVERIFY(m_student->waitFor([&] {
            return page->panes()->inspector()->cards() && page->panes()->inspector()->cards()->cards().size() == 1;
        }));
        m_lab->pictures(QStringLiteral("recording"));
        // A recording has no live position.
        page->panes()->rewind()->playhead().goLive();
        QVERIFY(!page->panes()->rewind()->isLive());
        page->panes()->toggleTable();
        m_lab->picture(QStringLiteral("recording-table"));
        page->panes()->toggleTable();
        m_lab->window().resize(1024, 640);
        m_lab->pictures(QStringLiteral("recording-small"));
        m_lab->window().resize(1440, 900);
        m_student->key(Qt::Key_Escape);
        QVERIFY(m_lab->page().isVisible()); // the lab is still open
    }

    void comparesTwoRecordings()
    {
        auto* page = openRecording();
        page->compareWith(path("run.halab"));
        QVERIFY(!readAndCloseDialog(QStringLiteral("comparison")).isEmpty());
        QVERIFY2(page->comparisonText().contains(QStringLiteral("The same events happened")),
            qPrintable(page->comparisonText()));
        m_lab->window().goHome();
    }

    void reportsTruncatedRecording()
    {
        QFile good(path("run.halab"));
        QVERIFY(good.open(QIODevice::ReadOnly));
        const auto bytes = good.readAll();
        write(path("cut.halab"), bytes.left(bytes.size() / 2));
        m_lab->window().runFiles().open(path("cut.halab"));
        const auto dialogText = readAndCloseDialog(QStringLiteral("recording-damaged"));
        QVERIFY2(dialogText.contains(QStringLiteral("this recording is damaged: it ends too early")),
            qPrintable(dialogText));
        QVERIFY(!isRecordingFile(QStringLiteral("/")));
    }

    /// `halab report` must turn a recording into a self-contained HTML file and a PDF. The test runs the command
    /// without a display, which is also how the GUI runs it.
    void generatesHtmlAndPdfReport()
    {
        QProcess process;
        process.start(qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"),
            {QStringLiteral("report"), path("run.halab")});
        QVERIFY(process.waitForFinished(test::waitTimeoutMs));
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError().constData());
        QFile web(path("run.html")), pdf(path("run.pdf"));
        QVERIFY(web.open(QIODevice::ReadOnly) && pdf.open(QIODevice::ReadOnly));
        const auto page = QString::fromUtf8(web.readAll());
        QVERIFY(page.contains(QStringLiteral("stopped prometheus-2")));
        QVERIFY(page.count(QStringLiteral("<picture>")) >= 2);
        for (const auto* externalReference : {"src=\"http", "href=", "url(", "<script"})
            QVERIFY2(!page.contains(QString::fromLatin1(externalReference)), externalReference);
        const auto pdfBytes = pdf.readAll();
        QVERIFY(pdfBytes.startsWith("%PDF"));
        QVERIFY(pdfBytes.count("/Type /Page\n") + pdfBytes.count("/Type /Page ") >= 2);
        if (const auto reader = QStandardPaths::findExecutable(QStringLiteral("pdftotext")); !reader.isEmpty()) {
            process.start(reader, {path("run.pdf"), QStringLiteral("-")});
            QVERIFY(process.waitForFinished(test::waitTimeoutMs));
            const auto text = QString::fromUtf8(process.readAllStandardOutput()).simplified();
            static const QRegularExpression head(QStringLiteral("<h[123]>([^<]*)</h"));
            for (auto match = head.globalMatch(page); match.hasNext();) {
                const auto title = match.next().captured(1);
                QVERIFY2(text.contains(title), qPrintable(title));
            }
            QCOMPARE(text.count(QStringLiteral("Points ")), page.count(QStringLiteral("<h3>Points</h3>")));
        }
        qInfo("%lld kB of PDF, %lld kB of web page", pdfBytes.size() / 1000, web.size() / 1000);
    }

private:
    QString path(const char* name) const { return m_folder.filePath(QString::fromLatin1(name)); }

    static void write(const QString& path, const QByteArray& bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    RecordingPage* openRecording()
    {
        m_lab->window().fileOpener().open({path("run.halab")});
        return m_lab->window().runFiles().page();
    }

    static const Event& firstEventOfKind(const RecordingPage& page, const char* kind)
    {
        const auto& events = page.panes()->events()->model()->events();
        const auto found = std::ranges::find(events, kind, &Event::kind);
        if (found == events.end())
            qFatal("there is no %s", kind);
        return *found;
    }

    static QString nodeRowText(const RecordingPage& page, const char* node)
    {
        const auto* model = page.findChild<NodeTable*>()->model();
        for (int row = 0; row < model->rowCount(); ++row) {
            QString text;
            for (int column = 0; column < model->columnCount(); ++column)
                text += model->index(row, column).data().toString() + u' ';
            if (text.startsWith(QString::fromLatin1(node)))
                return text;
        }
        return {};
    }

    /// Waits for a modal dialog, saves a screenshot and closes the dialog. Returns the text of the dialog's labels, or
    /// an empty string on timeout.
    static QString readAndCloseDialog(const QString& screenshotName)
    {
        if (!test::waitFor([] { return QApplication::activeModalWidget() != nullptr; }))
            return {};
        auto* dialog = QApplication::activeModalWidget();
        QString dialogText;
        for (const auto* label : dialog->findChildren<QLabel*>())
            dialogText += label->text() + u'\n';
        test::saveScreenshot(*dialog, screenshotName);
        dialog->close();
        return dialogText;
    }

    QTemporaryDir m_folder;
    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
    std::size_t m_eventCountAtSave = 0;
};

HALAB_TEST(RecordingsTest, "recordings")
#include "recordings_test.moc"
