#include "gui/teach/present/save_slides.h"

#include "cli/lab_play.h"
#include "cli/slides_request.h"
#include "common/language.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/running.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/teach/present/slide_writer.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QDialog>
#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QPointer>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>

#include <atomic>
#include <clocale>
#include <memory>

namespace halab::app {

namespace {

struct SlidesText {
    Q_DECLARE_TR_FUNCTIONS(SlidesText)
};

/// Playing the demos fills the progress up to this percentage, and drawing the pages fills the rest.
constexpr int slidesPlayedPercent = 70;

int percentOfSlides(const TalkRecorder& recorder) { return int(recorder.progress() * slidesPlayedPercent); }
int percentOfSlides(const SlideWriter& writer)
{
    return slidesPlayedPercent + int(writer.progress() * (100 - slidesPlayedPercent));
}

/// Advances `worker` for a moment, short enough for the GUI thread. Returns false once it has ended.
template <class Worker> bool advanceBriefly(Worker& worker)
{
    constexpr int sliceMs = 100;
    for (const QDeadlineTimer deadline(sliceMs); !deadline.hasExpired();)
        if (!worker.advance())
            return false;
    return true;
}

template <class Worker> void advanceInTerminal(Worker& worker)
{
    while (advanceBriefly(worker))
        if (terminal::columns())
            terminal::status(SlidesText::tr("Making the slides: %1 %").arg(percentOfSlides(worker)).toStdString());
}

Status writeSlidesFile(const std::string& path, SlideWriter& writer)
{
    const auto bytes = writer.finish();
    return writeOutputFile(path, OutputKind::Pdf, {bytes.constData(), std::size_t(bytes.size())});
}

QString describeSlidesError(const Error& error)
{
    return SlidesText::tr("Could not save the slides: %1").arg(sanitizeText(error.toString()));
}

/// Writes the file, and returns the message for the user.
QString deliverSlides(const QString& path, SlideWriter& writer)
{
    if (const auto status = writeSlidesFile(path.toStdString(), writer); !status)
        return describeSlidesError(status.error());
    deliverSavedFile(path);
    auto text = SlidesText::tr("Saved %1 slides as %2.")
                    .arg(QString::number(writer.pageCount()), sanitizeLine(QFileInfo(path).fileName()));
    if (const auto codes = writer.unprintable(); !codes.isEmpty())
        text +=
            QStringLiteral("\n\n") + SlidesText::tr("No font can print %1, so the PDF has boxes or gaps.").arg(codes);
    return text;
}

/// Shows the progress of a job, and draws its pages between events. It is modal, because drawing changes the theme.
class SlidesProgressDialog : public QDialog {
public:
    explicit SlidesProgressDialog(QWidget* window)
        : QDialog(window)
        , m_bar(new QProgressBar(this))
    {
        setObjectName(QStringLiteral("slidesProgress"));
        setWindowTitle(SlidesText::tr("Save as slides"));
        setAttribute(Qt::WA_DeleteOnClose);
        m_bar->setAccessibleName(windowTitle());
        auto* cancel = new QPushButton(sanitizeLabel(SlidesText::tr("Cancel")), this);
        auto* column = new QVBoxLayout(this);
        column->addWidget(new QLabel(SlidesText::tr("The lab plays its demo for the slides…"), this));
        column->addWidget(m_bar);
        column->addWidget(cancel, 0, Qt::AlignRight);
        connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
        connect(this, &QDialog::finished, this, [this] { m_writer.reset(); });
    }

    void setPercent(int percent) { m_bar->setValue(percent); }

    void drawSlides(const QString& path, const SlidesJob& job, const Result<QList<Slide>>& slides)
    {
        if (!slides)
            return closeWithMessage(describeSlidesError(slides.error()));
        m_writer = std::make_unique<SlideWriter>(job.talk, *slides, job.hasNotes);
        drawMore(path);
    }

private:
    void drawMore(const QString& path)
    {
        constexpr int repaintDelayMs = 10;
        if (!m_writer) // cancelled
            return;
        if (!advanceBriefly(*m_writer))
            return closeWithMessage(deliverSlides(path, *m_writer));
        setPercent(percentOfSlides(*m_writer));
        QTimer::singleShot(repaintDelayMs, this, [this, path] { drawMore(path); });
    }

    void closeWithMessage(const QString& text)
    {
        accept();
        showMessageBox(parentWidget(), text);
    }

    QProgressBar* m_bar;
    std::unique_ptr<SlideWriter> m_writer;
};

} // namespace

void askToSaveSlides(const QString& name, const SlidesJob& job, QWidget* window)
{
    const auto choosePath = [name, job, window](bool hasNotes) {
        chooseNewFile(window,
            {.title = SlidesText::tr("Save as slides"),
                .filters = SlidesText::tr("PDF (*.pdf)"),
                .initialPath = QDir::home().filePath(name + QStringLiteral(".pdf"))},
            [job, hasNotes, window](const QString& path) {
                saveSlidesTo(path, {.talk = job.talk, .options = job.options, .hasNotes = hasNotes}, window);
            });
    };
    askToChoose(window, SlidesText::tr("Save “%1” as slides").arg(sanitizeLine(job.talk.title)),
        SlidesText::tr("The PDF can have the speaker's notes below each slide, including those that you wrote."),
        {{QStringLiteral("slidesOnly"), SlidesText::tr("Slides only"), [choosePath] { choosePath(false); }},
            {QStringLiteral("withNotes"), SlidesText::tr("With notes"), [choosePath] { choosePath(true); }}},
        SlidesText::tr("Cancel"));
}

void saveSlidesTo(const QString& path, const SlidesJob& job, QWidget* window)
{
    const QPointer dialog = new SlidesProgressDialog(window);
    const auto isCanceled = std::make_shared<std::atomic_bool>(false);
    QObject::connect(dialog, &QObject::destroyed, [isCanceled] { *isCanceled = true; });
    dialog->open();
    runAsyncInSteps([=, recorder = std::shared_ptr<TalkRecorder>()]() mutable {
        if (!recorder)
            recorder = std::make_shared<TalkRecorder>(job.talk, job.options);
        if (advanceBriefly(*recorder) && !*isCanceled) {
            callLater(qApp, [dialog, percent = percentOfSlides(*recorder)] {
                if (dialog)
                    dialog->setPercent(percent);
            });
            return true;
        }
        if (!*isCanceled)
            callLater(qApp, [dialog, path, job, slides = recorder->slides()] {
                if (dialog && dialog->isVisible())
                    dialog->drawSlides(path, job, slides);
            });
        recorder.reset(); // on the thread that ran its labs
        return false;
    });
}

int writeSlides(const Arguments& arguments)
{
    const auto report = [](const Error& error, ExitCode code = exitUnknown) {
        terminal::error("halab run", error.toString());
        return code;
    };
    const auto request = parseSlidesArguments(arguments);
    if (!request)
        return report(request.error());
    const auto application = makeApplication();
    std::setlocale(LC_NUMERIC, "C"); // Qt has switched to the user's locale
    applyLanguage(resolveLanguage(QString::fromStdString(request->language)));
    const auto talk = planNamedTalk(request->names, request->lab.timing);
    if (!talk)
        return report(talk.error());
    TalkRecorder recorder(*talk, request->lab);
    advanceInTerminal(recorder);
    if (!recorder.slides())
        return report(recorder.slides().error(), recorder.hasDemoFailed() ? exitFail : exitUnknown);
    SlideWriter writer(*talk, *recorder.slides(), request->hasNotes);
    advanceInTerminal(writer);
    if (const auto status = writeSlidesFile(request->path, writer); !status)
        return report(status.error());
    if (const auto codes = writer.unprintable(); !codes.isEmpty())
        terminal::errorPage("halab run: warning: no font can print " + codes.toStdString() +
            ", so the PDF has boxes or gaps; install a font that has them\n");
    terminal::verbatimLine(request->path);
    return exitPass;
}

} // namespace halab::app
