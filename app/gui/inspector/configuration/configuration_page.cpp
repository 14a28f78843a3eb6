#include "gui/inspector/configuration/configuration_page.h"

#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/configuration/plain_sentence.h"
#include "gui/inspector/expression/series_names.h"
#include "gui/kit/platform/aside.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/theme/kind_looks.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/settled_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "host/vocabulary.h"

#include <QCoreApplication>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString nameOfFile(const QString& path) { return path.section(u'/', -1); }

bool isMain(const Draft& draft, const QString& path)
{
    const auto& flags = draft.flags();
    return std::any_of(flags.begin(), flags.end(),
        [&](const FlagText& flag) { return flag.name == u"config.file" && flag.value == path; });
}

QString flagValue(const Draft& draft, const QString& flag)
{
    for (const auto& one : draft.flags())
        if (one.name == flag)
            return one.value;
    return {};
}

QString featuresOf(const Draft& draft)
{
    QStringList out;
    for (const auto& one : draft.flags())
        if (one.name == u"enable-feature")
            out << one.value;
    return out.join(u',');
}

/// Returns nullptr if no step is running.
const lab::StepView* stepBeingEdited(const lab::GuideView& guide)
{
    const auto step = std::size_t(std::max(guide.currentStep, 0));
    return guide.currentStep >= 0 && step < guide.steps.size() ? &guide.steps[step] : nullptr;
}

std::vector<lab::LintWish> lintWishesOf(const lab::StepView* step)
{
    std::vector<lab::LintWish> wishes;
    if (step)
        for (const auto& check : step->checks)
            if (check.lintWish)
                wishes.push_back(*check.lintWish);
    return wishes;
}

} // namespace

bool ConfigurationPage::isUp() const
{
    using enum lab::NodeState;
    return m_node.state == Starting || m_node.state == Settling || m_node.state == Running;
}

void ConfigurationPage::clear()
{
    m_kept.clear();
    m_lookedAt.clear();
    m_folds.clear();
    m_series->clear();
    m_node = {};
    m_asked.clear();
    m_linted.clear();
    m_said.clear();
    m_told.reset();
    ++m_sent;
    m_judgeSoon.stop();
}

void ConfigurationPage::show(const Inspected& what)
{
    const auto& node = *what.view;
    const bool isOther = node.name != m_node.name;
    m_node = node;
    m_startedAt = what.snapshot->startedAt;
    m_nodes.clear();
    for (const auto& one : what.snapshot->nodes)
        m_nodes.insert(QString::fromStdString(one.name), one.kind);
    const auto name = QString::fromStdString(node.name);
    if (isOther) {
        const char* settings = lookOf(node.kind).settings;
        const bool hasFiles = !settings;
        m_given->setText(hasFiles ? tr("Reset all") : tr("Reset flags"));
        m_about->setVisible(!hasFiles);
        m_about->setText(
            hasFiles ? QString() : QCoreApplication::translate("KindLabel", settings).arg(shownLine(name)));
        m_reload->setVisible(hasFiles);
        m_flags->begin(node.kind, !hasFiles);
        m_files->setTabs({});
        showFile();
    }
    showState();
    const auto& guide = what.snapshot->guide;
    m_isExercise = !guide.steps.empty() && !guide.finished;
    const auto* step = stepBeingEdited(guide);
    m_hasAdvice = !step || std::ranges::all_of(step->hints, &lab::HintView::shown);
    const auto wishes = lintWishesOf(step);
    if (const bool isQuiet = m_isExercise && wishes.empty(); isQuiet != m_isQuiet || wishes != m_wishes) {
        m_isQuiet = isQuiet;
        m_wishes = wishes;
        m_asked.clear();
        m_linted.clear();
    }
    // While linting is on, also request the other nodes' settings: cluster problems span several nodes.
    for (const auto& [other, kind] : m_nodes.asKeyValueRange()) {
        const bool hasFiles = !lookOf(kind).settings;
        if (other != name && (!hasFiles || m_isQuiet))
            continue;
        m_controller.settings(other, this, [this, other = other, sent = m_sent](const lab::NodeSettings& settings) {
            if (sent != m_sent)
                return;
            if (other.toStdString() != m_node.name) {
                m_kept[other].draft.take(settings); // Linted at the next refresh.
                return;
            }
            take(settings);
            lintSoon();
        });
    }
}

void ConfigurationPage::tellDraft()
{
    const bool isUnsent = std::any_of(m_kept.cbegin(), m_kept.cend(),
        [](const Kept& kept) { return kept.draft.hasUnsentFiles() || kept.draft.hasUnsentFlags(); });
    const bool isRead = std::none_of(m_kept.cbegin(), m_kept.cend(), [](const Kept& kept) {
        return std::ranges::any_of(
            kept.draft.files(), [](const auto& file) { return file.written.size() > judgedMax; });
    });
    auto now = isUnsent && isRead && !m_isQuiet ? std::optional(m_said) : std::nullopt;
    if (now == m_told)
        return;
    m_told = std::move(now);
    Q_EMIT drafted(m_told);
}

void ConfigurationPage::lintSoon()
{
    tellDraft();
    if (m_isQuiet)
        return;
    QList<WrittenNode> written;
    for (const auto& [name, kind] : m_nodes.asKeyValueRange()) {
        const auto& draft = m_kept[name].draft;
        if (draft.files().isEmpty())
            continue;
        WrittenNode now{.name = name, .kind = kind, .flags = draft.flags(), .files = {}};
        for (const auto& file : draft.files()) {
            if (file.written.size() > judgedMax)
                return;
            now.files.insert(file.path, file.written);
        }
        written << now;
    }
    if (m_isLinting || written == m_asked || m_judgeSoon.isActive())
        return; // Called again when the lint run finishes or typing pauses.
    m_isLinting = true;
    m_asked = written;
    workAside([page = QPointer<ConfigurationPage>(this), folder = m_controller.options().labFolder, written,
                  wishes = m_wishes] {
        auto linted = lint(folder, written, wishes);
        auto said = lintForGuide(folder, written);
        const auto bring = [page, written, linted = std::move(linted), said = std::move(said)] {
            if (!page)
                return;
            page->m_isLinting = false;
            if (page->m_asked == written) {
                page->m_linted = linted;
                page->m_said = said;
                page->showFile();
            }
            page->lintSoon();
        };
        callLater(QCoreApplication::instance(), bring);
    });
}

QList<Finding> ConfigurationPage::allFindings(Kept& kept, const Draft::File& file) const
{
    const auto& own = judge(kept, file);
    auto findings = own;
    if (m_isQuiet) { // Warn only about lines that the student changed; the lab's mistakes are theirs to find.
        const auto changed = differenceOf(file.written, file.given).changed;
        findings.removeIf([&](const Finding& one) { return !one.isError && !changed.contains(one.line); });
    }
    if (std::ranges::any_of(own, &Finding::isError))
        return findings; // Lint findings wait until the file loads.
    for (const auto& one : m_linted.value({QString::fromStdString(m_node.name), file.path}))
        if (std::ranges::find(own, one.line, &Finding::line) == own.end()) { // Avoid a duplicate message on this line.
            findings << one;
            if (m_isExercise) {
                findings.back().repair.reset(); // A one-click fix would teach nothing.
                findings.back().isError = false; // Red is reserved for errors that prevent loading.
            }
            if (!m_hasAdvice)
                findings.back().help.clear();
        }
    std::ranges::stable_sort(findings, {}, &Finding::line);
    return findings;
}

void ConfigurationPage::take(const lab::NodeSettings& settings)
{
    auto& kept = m_kept[QString::fromStdString(m_node.name)];
    kept.draft.take(settings);
    QList<TabStrip::Tab> tabs;
    for (const auto& file : kept.draft.files())
        tabs << TabStrip::Tab{file.path, shownName(nameOfFile(file.path)), shownLine(file.path)};
    tabs << TabStrip::Tab{flagsTab, FlagList::tr("Flags")};
    const auto wanted = fileToShow(kept);
    {
        const QSignalBlocker quiet(m_files);
        m_files->setTabs(tabs);
        m_files->setCurrent(wanted);
    }
    showFile();
    m_flags->show(kept.draft);
    showState();
    goToWanted();
    goToStep();
}

/// Returns the tab to select. After switching nodes, prefers the file with the same name, to make comparing easy.
QString ConfigurationPage::fileToShow(const Kept& kept) const
{
    const auto& files = kept.draft.files();
    if (files.empty() || m_lookedAt == flagsTab) // The same flag is often changed on both replicas.
        return flagsTab;
    const auto isAlike = [&](const Draft::File& file) { return nameOfFile(file.path) == m_lookedAt; };
    const auto isFirst = [&](const Draft::File& file) { return isMain(kept.draft, file.path); };
    if (const auto alike = std::ranges::find_if(files, isAlike); m_files->current().isEmpty() && alike != files.end())
        return alike->path;
    if (!kept.file.isEmpty())
        return kept.file;
    const auto main = std::ranges::find_if(files, isFirst);
    return main == files.end() ? files.front().path : main->path;
}

void ConfigurationPage::lookAt(const Place& place)
{
    m_wanted = place;
    goToWanted();
}

void ConfigurationPage::goToWanted()
{
    const auto name = QString::fromStdString(m_node.name);
    if (!m_wanted || m_wanted->node != name || m_kept[name].draft.files().isEmpty())
        return;
    const auto place = *std::exchange(m_wanted, std::nullopt);
    if (const auto snapshot = m_controller.snapshot())
        m_kept[name].step = snapshot->guide.currentStep; // Keep goToStepSetting() from navigating away.
    if (place.file.isEmpty())
        return m_files->setCurrent(flagsTab);
    if (!m_kept[name].draft.file(place.file))
        return;
    m_files->setCurrent(place.file);
    showFile();
    m_editor->goToLine(place.line - 1);
}

void ConfigurationPage::goToStep()
{
    const auto snapshot = m_controller.snapshot();
    auto& kept = m_kept[QString::fromStdString(m_node.name)];
    if (!snapshot || std::exchange(kept.step, snapshot->guide.currentStep) == snapshot->guide.currentStep)
        return;
    const auto& settings = snapshot->guide.forms.settings;
    const auto setting = std::ranges::find(settings, m_node.name, &lab::SettingView::node);
    const bool isWriting = kept.draft.hasUnsentFiles() || kept.draft.hasUnsentFlags() || m_editor->hasFocus();
    if (setting == settings.end() || isWriting)
        return;
    m_files->setCurrent(setting->file.empty() ? QString(flagsTab) : QString::fromStdString(setting->file));
    if (setting->file.empty())
        return m_flags->goTo(QString::fromStdString(setting->flag));
    settleLayouts(); // the editor may have been opened a moment ago
    if (setting->line > 0)
        m_editor->pointAt(setting->line - 1);
}

void ConfigurationPage::showFile()
{
    auto& kept = m_kept[QString::fromStdString(m_node.name)];
    const bool hasFiles = !lookOf(m_node.kind).settings, isOfFlags = m_files->current() == flagsTab || !hasFiles;
    m_editor->setVisible(!isOfFlags);
    m_flags->setVisible(isOfFlags);
    if (isOfFlags) { // The hidden editor retains its file, cursor and undo history.
        if (hasFiles)
            m_lookedAt = flagsTab;
        return;
    }
    const bool isOther =
        m_editor->property("file").toString() != QString::fromStdString(m_node.name) + m_files->current();
    const auto* file = kept.draft.file(m_files->current());
    if (!file) {
        m_editor->showText({});
        m_editor->setProperty("file", {});
        return;
    }
    kept.file = file->path;
    m_lookedAt = nameOfFile(file->path);
    if (isOther) {
        m_folds[m_editor->property("file").toString()] = m_editor->folds();
        m_editor->setProperty("file", QString::fromStdString(m_node.name) + file->path);
        m_editor->setAccessibleName(tr("%1 of %2").arg(shownLine(nameOfFile(file->path)), shownLine(m_node.name)));
        m_editor->setReadOnly(!file->isWhole);
        m_editor->showText(file->written);
        m_editor->setFolds(m_folds.value(m_editor->property("file").toString()));
    } else if (m_editor->text() != file->written) {
        m_editor->replaceText(file->written);
    }
    if (!m_judgeSoon.isActive()) {
        m_editor->showDifference(differenceOf(file->written, file->given));
        if (const auto findings = allFindings(kept, *file); findings != m_editor->findings())
            m_editor->showFindings(findings);
    }
}

void ConfigurationPage::showDifference(const Draft& draft)
{
    const auto* file = draft.file(m_files->current());
    const int flags = m_flags->changed(), lines = file ? differenceOf(file->written, file->given).count() : 0;
    m_difference->setText(!file && flags > 0 ? FlagList::tr("%n changed", nullptr, flags)
            : file && !file->isWhole         ? tr("read-only: has invisible characters")
            : lines == 0                     ? tr("same as in the lab")
            : lines == 1                     ? tr("1 line differs")
                                             : tr("%1 lines differ").arg(lines));
    const auto mark = [this](const QString& id, const QString& name, bool isChanged) {
        m_files->setTitle(id, isChanged ? name + QStringLiteral(" •") : name);
        if (auto* tab = m_files->button(id))
            tab->setAccessibleName(isChanged ? tr("%1, changed").arg(name) : name);
    };
    for (const auto& one : draft.files())
        mark(one.path, shownName(nameOfFile(one.path)), one.written != one.given);
    mark(flagsTab, FlagList::tr("Flags"), flags > 0);
}

FileToJudge ConfigurationPage::toJudge(const Kept& kept, const Draft::File& file) const
{
    return {.kind = m_node.kind,
        .path = file.path,
        .isMain = isMain(kept.draft, file.path),
        .text = file.written,
        .nodes = m_nodes,
        .like = flagValue(kept.draft, QStringLiteral("like")),
        .features = featuresOf(kept.draft)};
}

const QList<Finding>& ConfigurationPage::judge(Kept& kept, const Draft::File& file) const
{
    const auto asked = toJudge(kept, file);
    auto& [text, findings] = kept.judged[asked.path + u'\n' + asked.like + u'\n' + asked.features];
    if (text != file.written || text.isNull()) {
        text = file.written;
        findings = findingsOf(asked);
    }
    return findings;
}

QString ConfigurationPage::firstFault(Kept& kept) const
{
    for (const auto& file : kept.draft.files())
        for (const auto& finding : judge(kept, file)) {
            if (!finding.isError)
                continue;
            return file.path == m_files->current()
                ? tr("line %1").arg(finding.line + 1)
                : tr("line %1 of %2").arg(finding.line + 1).arg(nameOfFile(file.path));
        }
    return {};
}

ConfigurationPage::Said ConfigurationPage::stateOf(Kept& kept) const
{
    const auto name = QString::fromStdString(m_node.name);
    const auto since = kept.readAt == zeroTime
        ? QString()
        : tr(" The node still uses the version loaded at %1.").arg(labTime(kept.readAt, m_startedAt));
    const auto fault = firstFault(kept);
    const bool isUnsent = kept.draft.hasUnsentFiles();
    // The node's own error message may be long, and is already shown at its line.
    const auto refusal = fault.isEmpty() ? withPlainSentence(kept.refusal) : tr("error in %1.").arg(fault);
    if (m_node.state == lab::NodeState::Paused)
        return {tr("%1 is paused. Resume it to load your changes.").arg(name)};
    if (kept.draft.hasUnsentFlags())
        if (const auto wrong = kept.draft.flagsRefusal(m_node.kind); !wrong.isEmpty())
            return {tr("The node would not start with these flags: %1").arg(wrong), true};
    if (!isUp()) {
        if (!kept.refusal.isEmpty() && !isUnsent && !kept.draft.hasUnsentFlags())
            return {tr("%1 did not start: %2").arg(name, refusal), true};
        if (!fault.isEmpty())
            return {tr("%1 would not start: error in %2.").arg(name, fault), true};
        return {tr("%1 is not running. It loads this when it starts.").arg(name)};
    }
    if (!kept.refusal.isEmpty() && !isUnsent)
        return {tr("Reload failed: %1").arg(refusal) + since, true};
    if (isUnsent && !fault.isEmpty())
        return {tr("A reload would fail: error in %1.").arg(fault), true};
    if (kept.draft.hasUnsentFlags() || kept.areFlagsUnread)
        return {tr("Restart %1 to apply the changed flags.").arg(name)};
    if (isUnsent || (kept.isFileUnread && !kept.isAsked))
        return {tr("Not loaded yet. Reload %1 to apply your changes.").arg(name)};
    if (kept.isAsked)
        return {tr("%1 is loading it…").arg(name)};
    return {kept.readAt == zeroTime ? tr("In use.") : tr("In use since %1.").arg(labTime(kept.readAt, m_startedAt))};
}

QString ConfigurationPage::state() const { return m_state->text().remove(QChar(0x200b)); }

/// Redirects the focus before disabling a focused button. Qt would move it to the next control, which after the last
/// button is the one that leaves the lab.
void ConfigurationPage::enable(QPushButton* button, bool on)
{
    if (!on && window()->focusWidget() == button)
        Q_EMIT emptied();
    button->setEnabled(on);
}

void ConfigurationPage::showState()
{
    auto& kept = m_kept[QString::fromStdString(m_node.name)];
    const auto said = stateOf(kept);
    setLook(m_state, "role", said.isError ? QStringLiteral("error") : QStringLiteral("muted"));
    m_state->setText(withWholeNames(shownText(said.text)));
    m_restart->setText(isUp() ? tr("Restart") : tr("Start"));
    const bool isForFlags = lookOf(m_node.kind).settings || kept.draft.hasUnsentFlags() || kept.areFlagsUnread;
    setLook(m_restart, "kind", isForFlags ? QStringLiteral("primary") : QString());
    setLook(m_reload, "kind", isForFlags ? QString() : QStringLiteral("primary"));
    enable(m_restart, m_node.state != lab::NodeState::Paused && m_node.state != lab::NodeState::Stopping);
    enable(m_reload, isUp());
    enable(m_undo, kept.draft.canUndo());
    enable(m_given, !kept.draft.isAsGiven());
    showDifference(kept.draft);
    m_difference->setVisible(!said.isError); // An error message needs the full width.
    arrange(); // The button labels may have changed.
}

void ConfigurationPage::add(const lab::EventBatch& events)
{
    bool isNews = false, isSolved = false;
    for (const auto& event : *events) {
        const bool isChange = event.kind == kind::configChanged || event.kind == kind::flagsChanged;
        isSolved = isSolved || (isChange && event.fieldText("by") == "solve");
        if (event.kind == kind::configChanged)
            m_kept[QString::fromStdString(event.node)].isFileUnread = true;
        if (event.kind == kind::flagsChanged)
            m_kept[QString::fromStdString(event.node)].areFlagsUnread = true;
        const bool isStart = event.kind == kind::nodeStarted, isFailure = event.kind == kind::nodeFailed;
        if (!isStart && !isFailure && event.kind != kind::configReloaded)
            continue;
        auto& kept = m_kept[QString::fromStdString(event.node)];
        kept.isAsked = false;
        kept.refusal = isFailure || (!isStart && !event.fieldBool("ok"))
            ? QString::fromStdString(event.fieldText("error"))
            : QString();
        if (kept.refusal.isEmpty()) {
            kept.readAt = event.at;
            kept.isFileUnread = false;
            kept.areFlagsUnread = kept.areFlagsUnread && !isStart;
        }
        isNews = isNews || event.node == m_node.name;
    }
    if (isSolved)
        dropDrafts();
    if (isNews || isSolved)
        showState();
}

/// Called after the lab has applied a step's solution, which the student's drafts would overwrite at the next start.
void ConfigurationPage::dropDrafts()
{
    for (auto& kept : m_kept)
        kept.draft.drop();
    showFile();
    m_flags->show(m_kept[QString::fromStdString(m_node.name)].draft);
}

} // namespace halab::app
