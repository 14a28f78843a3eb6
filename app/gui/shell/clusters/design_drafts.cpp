#include "gui/shell/clusters/design_drafts.h"

#include "common/drafts/cluster_record.h"
#include "common/output/export_folder.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"

#include <QCborArray>
#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QPushButton>
#include <QTimer>

#include <utility>

namespace halab::app {

namespace {

constexpr int draftIntervalMs = 500;

} // namespace

DesignDrafts::DesignDrafts(LabController& controller, LabPage& page, LabOpener& labs, QWidget* parent)
    : NoticeStrip(QStringLiteral("draftNotice"), parent)
    , m_controller(controller)
    , m_page(page)
    , m_labs(labs)
    , m_capture(controller, page)
    , m_restoreButton(addButton(QStringLiteral("restoreDraft"), tr("Restore draft")))
    , m_discardButton(addButton(QStringLiteral("discardDraft"), tr("Discard draft…")))
    , m_closeButton(addButton(QStringLiteral("closeDraftNotice")))
    , m_abandoned(DraftFile::findAbandoned(DraftFile::Kind::Cluster))
    , m_failures([this](const Error& error) {
        showNotice(
            tr("HA Lab could not write a draft, so save your cluster yourself. %1").arg(sanitizeLine(error.toString())),
            QStringLiteral("pending"));
        announce();
    })
{
    connect(m_restoreButton, &QPushButton::clicked, this, [this] { m_labs.leaveLab([this] { restoreOffered(); }); });
    connect(m_discardButton, &QPushButton::clicked, this, [this] {
        askConfirmation(window(), tr("Discard this draft?"), tr("You lose the changes that you have not saved."),
            tr("Discard"), [this] { discardOffered(); });
    });
    connect(m_closeButton, &QPushButton::clicked, this,
        [this] { m_restoreButton->isHidden() ? showOffer() : dropOffer(); });
    connect(&page, &LabPage::clusterRuntimeRequested, this, [this](const std::string& runtime) {
        m_page.cluster()->sidePanel()->resolveForms([this, runtime] {
            m_nextRuntime = runtime;
            if (isEditing())
                m_capture.fetch();
            else
                switchRuntime(); // the cluster is still being restored
        });
    });
    connect(page.cluster(), &ClusterTools::kindChanged, this, &DesignDrafts::onLabChanged);
    connect(page.cluster(), &ClusterTools::unsavedWorkResolved, this, &DesignDrafts::removeDraft);
    connect(&controller, &LabController::snapshotChanged, this, &DesignDrafts::restoreEdits);
    connect(&m_capture, &ClusterCapture::fetched, this, &DesignDrafts::writeDraft);
    connect(&m_capture, &ClusterCapture::fetched, this, &DesignDrafts::switchRuntime);
    connect(&controller, &LabController::labModified, this, &DesignDrafts::updateDraft);
    connect(qApp, &QCoreApplication::aboutToQuit, this, &DesignDrafts::writeDraft); // after a signal
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &DesignDrafts::updateDraft);
    timer->start(draftIntervalMs);
    showOffer();
}

void DesignDrafts::showOffer()
{
    if (m_abandoned.empty())
        return showNotice({}, {});
    const auto& draft = *m_abandoned.front();
    m_restoreButton->show();
    m_discardButton->show();
    m_closeButton->setText(tr("Not now"));
    showText(tr("The cluster “%1” has unsaved changes from %2.")
                 .arg(sanitizeLine(draft.record().value(cluster_record::nameField).toString()),
                     QLocale().toString(draft.writtenAt(), QLocale::ShortFormat)));
    announce();
}

void DesignDrafts::showNotice(const QString& text, const QString& role)
{
    m_restoreButton->hide();
    m_discardButton->hide();
    m_closeButton->setText(tr("Dismiss"));
    showText(text, role);
}

void DesignDrafts::dropOffer()
{
    m_abandoned.erase(m_abandoned.begin());
    showOffer();
}

/// Returns false, after telling the user, if another process has taken the offered draft.
bool DesignDrafts::claimOffered()
{
    if (m_abandoned.empty())
        return false;
    const auto claimed = m_abandoned.front()->claim();
    if (!claimed) {
        showMessageBox(window(), sanitizeText(claimed.error().message));
        dropOffer();
    }
    return claimed.has_value();
}

void DesignDrafts::restoreOffered()
{
    if (!claimOffered())
        return;
    auto draft = std::move(m_abandoned.front());
    dropOffer();
    if (restore(draft->record(), [this](const ClusterStart& start) { m_labs.openCluster(start); }))
        m_draft = std::move(draft);
    else
        offerAgain(std::move(draft));
}

void DesignDrafts::offerAgain(std::unique_ptr<DraftFile> draft)
{
    if (!draft || draft->record().isEmpty())
        return;
    m_abandoned.insert(m_abandoned.begin(), std::move(draft));
    showOffer();
}

void DesignDrafts::discardOffered()
{
    if (!claimOffered())
        return;
    m_abandoned.front()->remove();
    dropOffer();
}

void DesignDrafts::switchRuntime()
{
    const auto runtime = std::exchange(m_nextRuntime, {});
    if (runtime.empty() || m_record.isEmpty())
        return;
    auto draft = std::move(m_draft);
    restore(QCborMap(m_record), [&](const ClusterStart& start) { m_labs.reopenCluster(start, runtime); });
    m_draft = std::move(draft);
}

bool DesignDrafts::restore(const QCborMap& record, const std::function<void(const ClusterStart&)>& open)
{
    auto start = ClusterCapture::clusterOf(record);
    if (!start) {
        showMessageBox(window(), tr("This draft is damaged, and cannot be restored."));
        return false;
    }
    if (const auto folder = record.value(cluster_record::savedFolderField).toString();
        QFileInfo::exists(folder + QStringLiteral("/lab.yaml")))
        start->savedFolder = folder;
    if (const auto project = record.value(cluster_record::projectField).toString().toStdString(); holdsExport(project))
        start->project = {
            .folder = project, .savedFiles = cluster_record::filesOf(record, cluster_record::projectFilesField)};
    start->savedDigests = record.value(cluster_record::savedDigestsField).toVariant().toStringList();
    const auto previousPhase = std::exchange(m_restorePhase, RestorePhase::Opening);
    open(*start);
    if (m_restorePhase == RestorePhase::Opening) { // the opener has shown an error
        m_restorePhase = previousPhase;
        return false;
    }
    m_record = record;
    return true;
}

void DesignDrafts::onLabChanged()
{
    m_capture.clear();
    m_nextRuntime.clear();
    m_record = {};
    offerAgain(std::exchange(m_draft, nullptr)); // it still exists if its lab has failed
    m_restorePhase = m_restorePhase == RestorePhase::Opening ? RestorePhase::Starting : RestorePhase::None;
}

void DesignDrafts::restoreEdits()
{
    if (m_restorePhase != RestorePhase::Starting)
        return;
    m_restorePhase = RestorePhase::ApplyingEdits;
    ClusterCapture::restoreEdits(m_page, m_record, [this](const QStringList& sentences) {
        m_restorePhase = RestorePhase::None;
        Q_EMIT m_page.cluster()->statusMessage((QStringList(tr("The draft is restored.")) + sentences).join(u' '));
    });
}

bool DesignDrafts::isEditing() const
{
    return m_restorePhase == RestorePhase::None && m_controller.isOpen() && m_controller.snapshot() &&
        m_page.cluster()->isCluster();
}

void DesignDrafts::updateDraft()
{
    if (!isEditing())
        return;
    const bool isUnsaved = m_page.cluster()->hasUnsavedWork();
    if (!isUnsaved)
        removeDraft(); // the user has undone their typing
    if (isUnsaved || !m_capture.nodeCount()) // a signal leaves no time to fetch the first state
        m_capture.fetch();
}

void DesignDrafts::writeDraft()
{
    const auto& tools = *m_page.cluster();
    const auto captured = isEditing() && tools.hasUnsavedWork() ? m_capture.record() : std::nullopt;
    if (!captured)
        return;
    const auto& folder = tools.savedFolder();
    m_record = *captured;
    m_record.insert(cluster_record::savedFolderField, folder.isEmpty() ? folder : QFileInfo(folder).absoluteFilePath());
    m_record.insert(cluster_record::savedDigestsField, QCborArray::fromStringList(tools.savedDigests()));
    const auto project = QString::fromStdString(tools.project().folder);
    m_record.insert(cluster_record::projectField, project);
    m_record.insert(cluster_record::projectFilesField, cluster_record::toCbor(tools.project().savedFiles));
    const auto name = QFileInfo(folder.isEmpty() ? project : folder).fileName();
    m_record.insert(cluster_record::nameField,
        name.isEmpty() ? QString::fromStdString(m_controller.snapshot()->guide.title) : name);
    if (!m_draft)
        m_draft = std::make_unique<DraftFile>(DraftFile::Kind::Cluster);
    m_failures.check(m_draft->write(m_record));
}

void DesignDrafts::removeDraft()
{
    if (const auto draft = std::exchange(m_draft, nullptr))
        draft->remove();
    m_record = {};
    m_restorePhase = RestorePhase::None;
}

} // namespace halab::app
