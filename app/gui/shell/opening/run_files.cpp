#include "gui/shell/opening/run_files.h"

#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/recording_files.h"
#include "gui/workspace/recordings/recording_page.h"
#include "gui/workspace/runs/branch_controller.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/recording/recorder.h"
#include "lab/recording/resume_recording.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>
#include <memory>

namespace halab::app {

namespace {

QString runningLabTitle(const LabController& controller)
{
    const auto snapshot = controller.snapshot();
    return snapshot ? sanitizeLine(snapshot->guide.title) : QString();
}

/// Returns true if the files of the locally installed `lab` still equal the copies stored in a recording, `recorded`.
bool matchesRecordedLab(const LabInfo& lab, const lab::RecordedLab& recorded)
{
    if (lab.isInCourse() && lab.id != QString::fromStdString(recorded.id)) // only course labs are listed under that ID
        return false;
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), lab.folder.toStdString(), recorded.timing);
    return exercise && std::ranges::all_of(lab::recordedLabOf(*exercise).files, [&](const auto& file) {
        const auto recordedFile = recorded.files.find(file.first);
        return recordedFile != recorded.files.end() && recordedFile->second == file.second;
    });
}

/// Writes the recorded lab to a temporary folder. The folder lives as long as `owner`, because the lab may be
/// restarted.
Result<std::string> extractLabToTemporaryFolder(const lab::RecordedLab& recorded, const QObject& owner)
{
    const auto folder =
        std::make_shared<QTemporaryDir>(QDir::temp().filePath(QStringLiteral("halab-recording-XXXXXX")));
    if (!folder->isValid())
        return fail(ErrorKind::Io, folder->errorString().toStdString());
    QObject::connect(&owner, &QObject::destroyed, [folder] { folder->remove(); });
    const auto machine = makeMachineHost();
    return lab::extractRecordedLab(machine->host().disk(), folder->path().toStdString(), recorded);
}

} // namespace

RunFiles::RunFiles(LabController& controller, WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
{
    connect(pages.lab()->guide()->finishCard(), &FinishCard::saveRecordingRequested, this, &RunFiles::save);
    connect(pages.lab()->guide()->finishCard(), &FinishCard::reportRequested, this, &RunFiles::report);
}

bool RunFiles::isShown() const { return m_page && m_pages.currentWidget() == m_page; }

void RunFiles::open(const QString& path, const QString& link)
{
    if (!m_page) {
        m_page = m_pages.addOverlay<RecordingPage>();
        connect(m_page, &RecordingPage::reportRequested, this, &RunFiles::report);
        connect(m_page, &RecordingPage::branchRequested, this, &RunFiles::continueRecordingFrom);
        Q_EMIT pageCreated();
    }
    if (const auto opened = m_page->open(path); !opened)
        return showMessageBox(m_pages.window(), sanitizeText(opened.error().toString()));
    if (link.isEmpty())
        Q_EMIT fileOpened(path);
    m_pages.showOverlay(m_page, link);
    m_page->panes()->focusCanvas();
}

/// Opens the recorded lab in the normal way, with any prompts, and then replays the run in it up to `moment`.
void RunFiles::continueRecordingFrom(Time moment)
{
    const auto& recording = *m_page->recording();
    if (!m_pages.trail().back().link.isEmpty())
        return Q_EMIT continueLinkRequested(moment - recording.lab.startedAt);
    const auto& labs = m_labs.labs();
    const auto listedLab =
        std::ranges::find_if(labs, [&](const LabInfo& lab) { return matchesRecordedLab(lab, recording.lab); });
    const auto folder = listedLab != labs.end() ? Result<std::string>(listedLab->folder.toStdString())
                                                : extractLabToTemporaryFolder(recording.lab, *this);
    if (!folder)
        return showMessageBox(m_pages.window(), sanitizeText(folder.error().toString()));
    connect(
        &m_controller, &LabController::opened, m_page,
        [this, folder = *folder, moment] {
            if (m_controller.options().labFolder == folder)
                m_pages.lab()->branching()->branchFromRecording(*m_page->recording(), moment);
        },
        Qt::SingleShotConnection);
    const LabOpener::OpenOptions overrides{
        .timing = QString::fromStdString(recording.lab.timing), .runtime = "simulated", .part = recording.lab.part};
    if (listedLab != labs.end())
        m_labs.open(listedLab->id, overrides);
    else
        m_labs.openFolder(QString::fromStdString(*folder), overrides);
}

void RunFiles::choose()
{
    chooseFile(m_pages.window(),
        {.title = tr("Open a recording"),
            .filters = tr("Recordings (*.halab);;All files (*)"),
            .initialPath = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation)},
        [this](const QString& path) { open(path); });
}

void RunFiles::save()
{
    if (m_pages.isInLab() && !m_controller.refuseDuringIncident())
        m_controller.fetchRecording(this, [this](const QByteArray& file) {
            if (!file.isEmpty())
                saveRecording(file, runningLabTitle(m_controller), m_pages.window());
        });
}

void RunFiles::report()
{
    if (isShown()) {
        QFile file(m_page->path());
        if (file.open(QIODevice::ReadOnly))
            saveReport(file.readAll(), QFileInfo(m_page->path()).completeBaseName(), m_pages.window());
        else
            showMessageBox(m_pages.window(), sanitizeText(file.errorString()));
    } else if (m_pages.isInLab() && !m_controller.refuseDuringIncident()) {
        m_controller.fetchRecording(this, [this](const QByteArray& file) {
            if (!file.isEmpty())
                saveReport(file, runningLabTitle(m_controller), m_pages.window());
        });
    }
}

} // namespace halab::app
