#include "gui/shell/clusters/cluster_capture.h"

#include "common/drafts/cluster_record.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/lab_page.h"

#include <QCborArray>

namespace halab::app {

namespace {

/// The fields that only the window writes.
constexpr QLatin1String aboutField{"about"}, notesField{"notes"}, sourceField{"source"}, formsField{"forms"};

} // namespace

ClusterCapture::ClusterCapture(LabController& controller, LabPage& page)
    : m_controller(controller)
    , m_page(page)
{
}

void ClusterCapture::fetch()
{
    const auto snapshot = m_controller.snapshot();
    if (!snapshot)
        return;
    const auto state = std::make_shared<State>();
    for (const auto& node : snapshot->nodes) {
        const auto name = QString::fromStdString(node.name);
        m_controller.settings(
            name, this, [=](const lab::NodeSettings& settings) { state->nodes.insert(name, settings); });
    }
    m_controller.fetchLabFiles(this, [this, state](const cluster_record::Files& files) {
        state->files = cluster_record::captureFiles(m_controller.options().labFolder, files, state->nodes);
        m_state = *state;
        Q_EMIT fetched();
    });
}

std::optional<qsizetype> ClusterCapture::nodeCount() const
{
    return m_state ? std::optional(m_state->nodes.size()) : std::nullopt;
}

std::optional<QCborMap> ClusterCapture::record() const
{
    if (!m_state)
        return std::nullopt;
    const auto& start = m_page.cluster()->panel()->start();
    QCborArray notes;
    for (const auto& note : start.lab.notes)
        notes << QString::fromStdString(note.text);
    const bool isFromUserFiles = start.files && !start.files->isLab();
    return QCborMap{{cluster_record::filesField, m_state->files}, {cluster_record::titleField, start.title},
        {aboutField, start.summary}, {notesField, notes},
        {sourceField, isFromUserFiles ? start.files->toCbor() : QCborMap()},
        {formsField, m_page.cluster()->sidePanel()->saveState()}, {cluster_record::isCopyField, start.isCopy},
        {cluster_record::isUnsavedField, m_page.cluster()->hasUnsavedWork()},
        {cluster_record::editsField, m_page.inspector()->configurationPage()->saveEdits(m_state->nodes)}};
}

std::optional<ClusterStart> ClusterCapture::clusterOf(const QCborMap& record)
{
    ClusterStart start;
    start.restoredFiles = cluster_record::filesOf(record);
    if (start.restoredFiles.empty())
        return std::nullopt;
    start.lab.files = start.restoredFiles;
    for (const QCborValue note : record.value(notesField).toArray())
        start.lab.notes.emplace_back(note.toString().toStdString());
    start.title = record.value(cluster_record::titleField).toString();
    start.summary = record.value(aboutField).toString();
    start.isCopy = record.value(cluster_record::isCopyField).toBool();
    start.isUnsaved = record.value(cluster_record::isUnsavedField).toBool();
    if (auto source = OwnFiles::fromCbor(record.value(sourceField).toMap())) {
        start.files = std::make_shared<OwnFiles>(std::move(*source));
        // Repairs are computed against the user's original files, regardless of other changes.
        start.lab = start.files->cluster().value_or(start.lab);
    }
    return start;
}

void ClusterCapture::restoreEdits(
    LabPage& page, const QCborMap& record, const std::function<void(const QStringList&)>& done)
{
    const auto describe = [done, panel = page.cluster()->sidePanel(), forms = record.value(formsField).toMap()](
                              const ConfigurationPage::RestoreResult& restored) {
        panel->restoreState(forms);
        QStringList sentences;
        const auto names = [](const QStringList& nodes) { return sanitizeLine(nodes.join(QStringLiteral(", "))); };
        if (!restored.loaded.isEmpty())
            sentences << tr("Your changes to %1 are back and loaded.").arg(names(restored.loaded));
        if (!restored.pending.isEmpty())
            sentences << tr("Your changes to %1 are back under Configuration. Apply them there.")
                             .arg(names(restored.pending));
        done(sentences);
    };
    page.inspector()->configurationPage()->restoreEdits(record.value(cluster_record::editsField).toMap(), describe);
}

} // namespace halab::app
