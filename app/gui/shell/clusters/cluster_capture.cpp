#include "gui/shell/clusters/cluster_capture.h"

#include "convert/imported_cluster.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/lab_page.h"
#include "host/world.h"

#include <QCborArray>

namespace halab::app {

namespace {

// A missing field, as in a record of another version, reads as empty.
constexpr QLatin1String labFilesField{"files"}, titleField{"title"}, aboutField{"about"}, notesField{"notes"},
    sourceField{"source"}, isCopyField{"isCopy"};

} // namespace

ClusterCapture::ClusterCapture(LabController& controller, LabPage& page)
    : m_controller(controller)
    , m_page(page)
{
}

/// Stores each file as it was before the user typed in it, because an invalid edit would keep the lab from starting.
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
    m_controller.fetchLabFiles(this, [this, state](const Files& files) {
        Files originalTexts;
        for (const auto& node : std::as_const(state->nodes))
            for (const auto& file : node.files)
                originalTexts.emplace(file.text, file.given);
        for (const auto& [path, text] : files)
            state->files[path] = originalTexts.contains(text) ? originalTexts.at(text) : text;
        state->files =
            convert::labFilesToSave(makeMachineHost()->host().disk(), m_controller.options().labFolder, state->files);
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
    QCborMap files;
    for (const auto& [path, text] : m_state->files)
        files.insert(QString::fromStdString(path), QByteArray::fromStdString(text));
    QCborArray notes;
    for (const auto& note : start.lab.notes)
        notes << QString::fromStdString(note.text);
    const bool isFromUserFiles = start.files && !start.files->isLab();
    return QCborMap{{labFilesField, files}, {titleField, start.title}, {aboutField, start.summary}, {notesField, notes},
        {sourceField, isFromUserFiles ? start.files->toCbor() : QCborMap()}, {isCopyField, start.isCopy},
        {isUnsavedField, m_page.cluster()->hasUnsavedWork()},
        {editsField, m_page.inspector()->configurationPage()->saveEdits(m_state->nodes)}};
}

std::optional<ClusterStart> ClusterCapture::clusterOf(const QCborMap& record)
{
    ClusterStart start;
    const auto files = record.value(labFilesField).toMap();
    for (const auto& path : files.keys()) {
        if (path.toString().split(u'/').contains(u".."))
            return std::nullopt;
        start.restoredFiles[path.toString().toStdString()] = files.value(path).toByteArray().toStdString();
    }
    if (start.restoredFiles.empty())
        return std::nullopt;
    start.lab.files = start.restoredFiles;
    for (const QCborValue note : record.value(notesField).toArray())
        start.lab.notes.emplace_back(note.toString().toStdString());
    start.title = record.value(titleField).toString();
    start.summary = record.value(aboutField).toString();
    start.isCopy = record.value(isCopyField).toBool();
    start.isUnsaved = record.value(isUnsavedField).toBool();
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
    const auto describe = [done](const ConfigurationPage::RestoreResult& restored) {
        QStringList sentences;
        const auto names = [](const QStringList& nodes) { return sanitizeLine(nodes.join(QStringLiteral(", "))); };
        if (!restored.loaded.isEmpty())
            sentences << tr("Your changes to %1 are back and loaded.").arg(names(restored.loaded));
        if (!restored.pending.isEmpty())
            sentences << tr("Your changes to %1 are back under Configuration. Apply them there.")
                             .arg(names(restored.pending));
        done(sentences);
    };
    page.inspector()->configurationPage()->restoreEdits(record.value(editsField).toMap(), describe);
}

} // namespace halab::app
