#include "gui/inspector/configuration/configuration_page.h"

#include "common/lab_time.h"
#include "gui/inspector/configuration/error_explanation.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/expression/series_names.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString configFileName(const QString& path) { return path.section(u'/', -1); }

bool isMainConfigFile(const NodeConfigDraft& draft, const QString& path)
{
    const auto& flags = draft.flags();
    return std::ranges::any_of(
        flags, [&](const FlagText& flag) { return flag.name == u"config.file" && flag.value == path; });
}

QString flagValue(const NodeConfigDraft& draft, const QString& flag)
{
    for (const auto& entry : draft.flags())
        if (entry.name == flag)
            return entry.value;
    return {};
}

/// Returns the current step of the exercise, or nullptr if no step is running.
const lab::StepView* currentGuideStep(const lab::GuideView& guide)
{
    const auto step = std::size_t(std::max(guide.currentStep, 0));
    return guide.currentStep >= 0 && step < guide.steps.size() ? &guide.steps[step] : nullptr;
}

} // namespace

bool ConfigurationPage::isNodeUp() const
{
    using enum lab::NodeState;
    return m_node.state == Starting || m_node.state == Settling || m_node.state == Running;
}

void ConfigurationPage::clear()
{
    m_nodeStates.clear();
    m_lastFileName.clear();
    m_folds.clear();
    m_forAllReplicas->setChecked(bool(m_replicaFinder));
    m_series->clear();
    m_node = {};
    m_linter.clear();
    m_publishedFindings.reset();
    ++m_generation;
    m_validationTimer.stop();
}

void ConfigurationPage::show(const InspectionTarget& inspected)
{
    const auto& node = *inspected.view;
    const bool nodeChanged = node.name != m_node.name;
    m_node = node;
    m_labStartedAt = inspected.snapshot->startedAt;
    m_nodeKinds.clear();
    for (const auto& labNode : inspected.snapshot->nodes)
        m_nodeKinds.insert(QString::fromStdString(labNode.name), labNode.kind);
    const auto name = QString::fromStdString(node.name);
    if (nodeChanged) {
        const char* settings = nodeKindStyle(node.kind).settingsHint;
        const bool hasFiles = !settings;
        m_resetButton->setText(hasFiles ? tr("Reset all") : tr("Reset flags"));
        m_noFilesLabel->setVisible(!hasFiles);
        m_noFilesLabel->setText(
            hasFiles ? QString() : QCoreApplication::translate("KindLabel", settings).arg(sanitizeLine(name)));
        m_reloadButton->setVisible(hasFiles);
        m_flags->resetForNode(node.kind, !hasFiles);
        m_fileTabs->setTabs({});
        showFile();
    }
    const auto& guide = inspected.snapshot->guide;
    const bool hasSettings = !guide.formDefaults.settings.empty();
    if (std::exchange(m_stepWithoutSettings, hasSettings ? std::nullopt : std::optional(guide.currentStep)) ==
            guide.currentStep &&
        hasSettings) { // a hint has revealed the line
        for (auto& nodeState : m_nodeStates)
            nodeState.lastShownStep = -1;
        if (!nodeChanged)
            goToStepSetting();
    }
    updateFooter();
    m_linter.setStep(guide, currentGuideStep(guide));
    // Also request the settings of the replicas. The linter needs all nodes, because cluster problems span several.
    for (const auto& [other, kind] : m_nodeKinds.asKeyValueRange()) {
        const bool hasFiles = !nodeKindStyle(kind).settingsHint;
        if (other != name && (!hasFiles || (m_linter.isSuppressed() && kind != node.kind)))
            continue;
        m_controller.settings(
            other, this, [this, other = other, generation = m_generation](const lab::NodeSettings& settings) {
                if (generation != m_generation)
                    return;
                if (other.toStdString() != m_node.name) {
                    m_nodeStates[other].draft.syncWithNode(settings); // Linted at the next refresh.
                    return;
                }
                onSettingsReceived(settings);
                scheduleLint();
            });
    }
}

void ConfigurationPage::scheduleLint()
{
    QList<EditedNode> editedNodes;
    bool canLint = !m_linter.isSuppressed(), hasUnsent = false;
    for (const auto& [name, kind] : m_nodeKinds.asKeyValueRange()) {
        const auto draft = m_nodeStates.value(name).draft;
        EditedNode editedNode{.name = name, .kind = kind, .flags = draft.flags(), .files = {}};
        hasUnsent = hasUnsent || draft.hasUnsentFiles() || draft.hasUnsentFlags();
        for (const auto& file : draft.files()) {
            canLint = canLint && file.edited.size() <= validatedLengthMax;
            editedNode.files.insert(file.path, file.edited);
        }
        if (!editedNode.files.isEmpty())
            editedNodes << editedNode;
    }
    const auto findings = hasUnsent && canLint ? std::optional(m_linter.guideFindings()) : std::nullopt;
    if (std::exchange(m_publishedFindings, findings) != findings)
        Q_EMIT draftFindingsChanged(findings);
    if (canLint && !m_validationTimer.isActive())
        m_linter.lint(m_controller.options().labFolder, editedNodes);
}

QList<EditorFinding> ConfigurationPage::allFindings(NodeEditState& nodeState, const NodeConfigDraft::File& file) const
{
    return m_linter.mergeFindings(QString::fromStdString(m_node.name), file, validateCached(nodeState, file));
}

void ConfigurationPage::onSettingsReceived(const lab::NodeSettings& settings)
{
    auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
    nodeState.draft.syncWithNode(settings);
    QList<TabStrip::Tab> tabs;
    for (const auto& file : nodeState.draft.files())
        tabs << TabStrip::Tab{file.path, sanitizeLabel(configFileName(file.path)), sanitizeLine(file.path)};
    tabs << TabStrip::Tab{flagsTab, FlagList::tr("Flags")};
    const auto tabId = fileToShow(nodeState);
    {
        const QSignalBlocker blocker(m_fileTabs);
        m_fileTabs->setTabs(tabs);
        m_fileTabs->setCurrent(tabId);
    }
    showFile();
    m_flags->showDraft(nodeState.draft);
    updateFooter();
    goToPendingLocation();
    goToStepSetting();
}

/// Returns the ID of the editor tab to select: a file path or flagsTab. After switching nodes, prefers the file named
/// like the previously shown file, so that the two are easy to compare.
QString ConfigurationPage::fileToShow(const NodeEditState& nodeState) const
{
    const auto& files = nodeState.draft.files();
    if (files.empty() || m_lastFileName == flagsTab) // The same flag is often changed on both replicas.
        return flagsTab;
    const auto hasSameName = [&](const NodeConfigDraft::File& file) {
        return configFileName(file.path) == m_lastFileName;
    };
    const auto isMainFile = [&](const NodeConfigDraft::File& file) {
        return isMainConfigFile(nodeState.draft, file.path);
    };
    if (const auto sameName = std::ranges::find_if(files, hasSameName);
        m_fileTabs->current().isEmpty() && sameName != files.end())
        return sameName->path;
    if (!nodeState.currentFile.isEmpty())
        return nodeState.currentFile;
    const auto main = std::ranges::find_if(files, isMainFile);
    return main == files.end() ? files.front().path : main->path;
}

void ConfigurationPage::navigateTo(const Location& location)
{
    m_pendingLocation = location;
    goToPendingLocation();
}

void ConfigurationPage::goToPendingLocation()
{
    const auto name = QString::fromStdString(m_node.name);
    if (!m_pendingLocation || m_pendingLocation->node != name || m_nodeStates[name].draft.files().isEmpty())
        return;
    const auto location = *std::exchange(m_pendingLocation, std::nullopt);
    if (const auto snapshot = m_controller.snapshot())
        m_nodeStates[name].lastShownStep = snapshot->guide.currentStep; // Keep goToStepSetting() from navigating away.
    if (location.file.isEmpty())
        return m_fileTabs->setCurrent(flagsTab);
    if (!m_nodeStates[name].draft.file(location.file))
        return;
    m_fileTabs->setCurrent(location.file);
    showFile();
    m_editor->goToLine(location.line - 1);
}

void ConfigurationPage::goToStepSetting()
{
    const auto snapshot = m_controller.snapshot();
    auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
    if (!snapshot || std::exchange(nodeState.lastShownStep, snapshot->guide.currentStep) == snapshot->guide.currentStep)
        return;
    const auto& settings = snapshot->guide.formDefaults.settings;
    const auto setting = std::ranges::find(settings, m_node.name, &lab::SettingView::node);
    const bool isEditing = nodeState.draft.hasUnsentFiles() || nodeState.draft.hasUnsentFlags() || m_editor->hasFocus();
    if (setting == settings.end() || isEditing)
        return;
    m_fileTabs->setCurrent(setting->file.empty() ? QString(flagsTab) : QString::fromStdString(setting->file));
    if (setting->file.empty())
        return m_flags->scrollToFlag(QString::fromStdString(setting->flag));
    flushLayoutRequests(); // the editor may have been opened a moment ago
    if (setting->line > 0)
        m_editor->highlightLine(setting->line - 1);
}

void ConfigurationPage::showFile()
{
    auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
    const bool hasFiles = !nodeKindStyle(m_node.kind).settingsHint,
               showsFlags = m_fileTabs->current() == flagsTab || !hasFiles;
    m_editor->setVisible(!showsFlags);
    m_flags->setVisible(showsFlags);
    if (showsFlags) { // The hidden editor retains its file, cursor and undo history.
        if (hasFiles)
            m_lastFileName = flagsTab;
        return;
    }
    const bool fileChanged =
        m_editor->property("file").toString() != QString::fromStdString(m_node.name) + m_fileTabs->current();
    const auto* file = nodeState.draft.file(m_fileTabs->current());
    if (!file) {
        m_editor->loadText({});
        m_editor->setProperty("file", {});
        return;
    }
    nodeState.currentFile = file->path;
    m_lastFileName = configFileName(file->path);
    if (fileChanged) {
        m_folds[m_editor->property("file").toString()] = m_editor->folds();
        m_editor->setProperty("file", QString::fromStdString(m_node.name) + file->path);
        m_editor->setAccessibleName(
            tr("%1 of %2").arg(sanitizeLine(configFileName(file->path)), sanitizeLine(m_node.name)));
        m_editor->setReadOnly(!file->isEditable);
        m_editor->loadText(file->edited);
        m_editor->setFolds(m_folds.value(m_editor->property("file").toString()));
    } else if (m_editor->text() != file->edited) {
        m_editor->replaceText(file->edited);
    }
    if (!m_validationTimer.isActive()) {
        m_editor->showDifference(diffLines(file->edited, file->original));
        if (const auto findings = allFindings(nodeState, *file); findings != m_editor->findings())
            m_editor->showFindings(findings);
    }
}

void ConfigurationPage::showDifference(const NodeConfigDraft& draft)
{
    const auto* file = draft.file(m_fileTabs->current());
    const int flags = m_flags->changedCount(), lines = file ? diffLines(file->edited, file->original).count() : 0;
    m_diffLabel->setText(!file && flags == 1 ? tr("1 flag differs")
            : !file && flags > 1             ? tr("%1 flags differ").arg(flags)
            : file && !file->isEditable      ? tr("read-only: has invisible characters")
            : lines == 0                     ? tr("same as in the lab")
            : lines == 1                     ? tr("1 line differs")
                                             : tr("%1 lines differ").arg(lines));
    const auto markTab = [this](const QString& id, const QString& name, bool isChanged) {
        m_fileTabs->setTitle(id, isChanged ? name + QStringLiteral(" •") : name);
        if (auto* tab = m_fileTabs->button(id))
            tab->setAccessibleName(isChanged ? tr("%1, changed").arg(name) : name);
    };
    for (const auto& draftFile : draft.files())
        markTab(draftFile.path, sanitizeLabel(configFileName(draftFile.path)), draftFile.edited != draftFile.original);
    markTab(flagsTab, FlagList::tr("Flags"), flags > 0);
}

ConfigFileInput ConfigurationPage::validationInput(
    const NodeEditState& nodeState, const NodeConfigDraft::File& file) const
{
    return {.kind = m_node.kind,
        .path = file.path,
        .isMainConfig = isMainConfigFile(nodeState.draft, file.path),
        .text = file.edited,
        .nodes = m_nodeKinds,
        .release = flagValue(nodeState.draft, QStringLiteral("like")),
        .features = joinFlagValues(nodeState.draft.flags(), u"enable-feature")};
}

const QList<EditorFinding>& ConfigurationPage::validateCached(
    NodeEditState& nodeState, const NodeConfigDraft::File& file) const
{
    const auto input = validationInput(nodeState, file);
    auto& [text, findings] = nodeState.validationCache[input.path + u'\n' + input.release + u'\n' + input.features];
    if (text != file.edited || text.isNull()) {
        text = file.edited;
        findings = validateConfigFile(input);
    }
    return findings;
}

QString ConfigurationPage::firstErrorLocation(NodeEditState& nodeState) const
{
    for (const auto& file : nodeState.draft.files())
        for (const auto& finding : validateCached(nodeState, file)) {
            if (!finding.isError)
                continue;
            return file.path == m_fileTabs->current()
                ? tr("line %1").arg(finding.line + 1)
                : tr("line %1 of %2").arg(finding.line + 1).arg(configFileName(file.path));
        }
    return {};
}

ConfigurationPage::StatusMessage ConfigurationPage::statusMessage(NodeEditState& nodeState) const
{
    const auto name = QString::fromStdString(m_node.name);
    const auto since = nodeState.loadedAt == zeroTime
        ? QString()
        : tr(" The node still uses the version loaded at %1.").arg(labTime(nodeState.loadedAt, m_labStartedAt));
    const auto errorLocation = firstErrorLocation(nodeState);
    const bool hasUnsent = nodeState.draft.hasUnsentFiles();
    // The node's own error message may be long, and is already shown at its line.
    const auto loadError =
        errorLocation.isEmpty() ? withErrorExplanation(nodeState.loadError) : tr("error in %1.").arg(errorLocation);
    if (m_node.state == lab::NodeState::Paused)
        return {tr("%1 is paused. Resume it to load your changes.").arg(name)};
    if (nodeState.draft.hasUnsentFlags())
        if (const auto flagsError = nodeState.draft.flagsError(m_node.kind); !flagsError.isEmpty())
            return {tr("The node would not start with these flags: %1").arg(flagsError), true};
    if (!isNodeUp()) {
        if (!nodeState.loadError.isEmpty() && !hasUnsent && !nodeState.draft.hasUnsentFlags())
            return {tr("%1 did not start: %2").arg(name, loadError), true};
        if (!errorLocation.isEmpty())
            return {tr("%1 would not start: error in %2.").arg(name, errorLocation), true};
        return {tr("%1 is not running. It loads this when it starts.").arg(name)};
    }
    const bool isManifest = m_node.kind == lab::NodeKind::Kubernetes;
    if (!nodeState.loadError.isEmpty() && !hasUnsent)
        return {(isManifest ? tr("Apply failed: %1") : tr("Reload failed: %1")).arg(loadError) + since, true};
    if (hasUnsent && !errorLocation.isEmpty())
        return {(isManifest ? tr("Apply would fail: error in %1.") : tr("A reload would fail: error in %1."))
                    .arg(errorLocation),
            true};
    if (nodeState.draft.hasUnsentFlags() || nodeState.needsRestart)
        return {tr("Restart %1 to apply the changed flags.").arg(name)};
    if (hasUnsent || (nodeState.needsReload && !nodeState.isLoading))
        return {isManifest ? tr("Not applied yet.") : tr("Not loaded yet. Reload %1 to apply your changes.").arg(name)};
    if (nodeState.isLoading)
        return {tr("%1 is loading it…").arg(name)};
    if (m_controller.hasOpenIncident()) // a file does not tell whether its server has loaded it
        return {tr("As on the server's disk. Last loaded at %1.")
                    .arg(labTime(std::max(nodeState.loadedAt, m_labStartedAt), m_labStartedAt))};
    return {nodeState.loadedAt == zeroTime ? tr("In use.")
                                           : tr("In use since %1.").arg(labTime(nodeState.loadedAt, m_labStartedAt))};
}

bool ConfigurationPage::isApplied() const
{
    const auto state = m_nodeStates.value(QString::fromStdString(m_node.name));
    return !state.draft.hasUnsentFiles() && !state.draft.hasUnsentFlags() && !state.needsRestart && !state.needsReload;
}

QString ConfigurationPage::statusText() const { return m_statusLabel->text().remove(QChar(0x200b)); }

/// Enables or disables `button`. Before disabling a focused button, emits focusedButtonRemoved() to have the focus
/// moved. Otherwise Qt would focus the next control, which may be the button for leaving the lab.
void ConfigurationPage::setButtonEnabled(QPushButton* button, bool on)
{
    if (!on && window()->focusWidget() == button)
        Q_EMIT focusedButtonRemoved();
    button->setEnabled(on);
}

void ConfigurationPage::updateFooter()
{
    auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
    const auto status = statusMessage(nodeState);
    setLook(m_statusLabel, "role", status.isError ? QStringLiteral("error") : QStringLiteral("muted"));
    m_statusLabel->setText(addCodeBreakHints(sanitizeText(status.text)));
    m_restartButton->setText(isNodeUp() ? tr("Restart") : tr("Start"));
    const bool isManifest = m_node.kind == lab::NodeKind::Kubernetes;
    m_reloadButton->setToolTip(isManifest ? tr("Applies the manifests, like kubectl apply (Ctrl+S)")
                                          : tr("Makes the node load its files again, like SIGHUP (Ctrl+S)"));
    m_reloadButton->setText(isManifest ? tr("Apply") : tr("Reload"));
    const bool prefersRestart = nodeKindStyle(m_node.kind).settingsHint || m_fileTabs->current() == flagsTab ||
        nodeState.draft.hasUnsentFlags() || nodeState.needsRestart;
    setLook(m_restartButton, "kind", prefersRestart ? QStringLiteral("primary") : QString());
    setLook(m_reloadButton, "kind", prefersRestart ? QString() : QStringLiteral("primary"));
    setButtonEnabled(
        m_restartButton, m_node.state != lab::NodeState::Paused && m_node.state != lab::NodeState::Stopping);
    setButtonEnabled(m_reloadButton, isNodeUp());
    setButtonEnabled(m_undoButton, nodeState.draft.canUndo());
    setButtonEnabled(m_resetButton, !nodeState.draft.matchesOriginal());
    m_forAllReplicas->setVisible(!findReplicas(m_fileTabs->current()).empty());
    showDifference(nodeState.draft);
    m_diffLabel->setVisible(!status.isError); // An error message needs the full width.
    updateLayout(); // The button labels may have changed.
}

void ConfigurationPage::addEvents(const lab::EventBatch& events)
{
    bool affectsCurrentNode = false, isSolved = false;
    for (const auto& event : *events) {
        const bool isChange = event.kind == kind::configChanged || event.kind == kind::flagsChanged;
        isSolved = isSolved || (isChange && field::actor(event) == "solve");
        if (event.kind == kind::configChanged)
            m_nodeStates[QString::fromStdString(event.node)].needsReload = true;
        if (event.kind == kind::flagsChanged)
            m_nodeStates[QString::fromStdString(event.node)].needsRestart = true;
        const bool isStart = event.kind == kind::nodeStarted, isFailure = event.kind == kind::nodeFailed;
        if (!isStart && !isFailure && event.kind != kind::configReloaded)
            continue;
        auto& nodeState = m_nodeStates[QString::fromStdString(event.node)];
        nodeState.isLoading = false;
        nodeState.loadError =
            isFailure || (!isStart && !event.fieldBool("ok")) ? QString::fromStdString(field::error(event)) : QString();
        if (nodeState.loadError.isEmpty()) {
            nodeState.loadedAt = event.at;
            nodeState.needsReload = false;
            nodeState.needsRestart = nodeState.needsRestart && !isStart;
        }
        affectsCurrentNode = affectsCurrentNode || event.node == m_node.name;
    }
    if (isSolved)
        discardDrafts();
    if (affectsCurrentNode)
        updateFooter();
}

/// Discards the student's unsent edits for all nodes. Called after the lab has applied a step's solution, because the
/// edits would overwrite that solution when a node next starts.
void ConfigurationPage::discardDrafts()
{
    for (auto& nodeState : m_nodeStates)
        nodeState.draft.discardEdits();
    showDraft();
}

void ConfigurationPage::showDraft()
{
    showFile();
    m_flags->showDraft(m_nodeStates[QString::fromStdString(m_node.name)].draft);
    updateFooter();
}

} // namespace halab::app
