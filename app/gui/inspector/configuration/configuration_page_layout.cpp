// Creates, connects and lays out the widgets of ConfigurationPage.

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/configuration/noted_layout.h"
#include "gui/inspector/expression/series_names.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_access.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Validation waits this long after the last keystroke, so that unfinished input is not flagged.
constexpr int judgeAfterMs = 300;
/// The editor shrinks to this many lines to keep the buttons below it visible. A shorter page scrolls.
constexpr int linesMin = 3;
constexpr int besidePage = 16, betweenButtons = 6;

QPushButton* makeButton(const QString& text, const char* name, const QString& about, QWidget* parent)
{
    auto* made = new QPushButton(parent);
    made->setText(text);
    made->setObjectName(QString::fromLatin1(name));
    made->setToolTip(about);
    return made;
}

} // namespace

ConfigurationPage::ConfigurationPage(LabAccess& controller, QWidget* parent)
    : InspectorPage(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("configurationPage"));
    setAccessibleName(tr("Configuration"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    makeHead(column);
    m_editor = new FileEditor(this);
    column->addWidget(m_editor, 1);
    m_about = new WrapLabel(this);
    m_about->setMargin(16);
    m_about->hide();
    column->addWidget(m_about);
    m_flags = new FlagList(this);
    m_flags->hide();
    column->addWidget(m_flags, 1);
    column->addWidget(makeHairline(this));
    makeFoot(column);

    m_judgeSoon.setSingleShot(true);
    m_judgeSoon.setInterval(judgeAfterMs);
    connect(&m_judgeSoon, &QTimer::timeout, this, [this] {
        showFile();
        showState();
        lintSoon();
    });
    connect(m_editor, &FileEditor::edited, this, [this] {
        m_kept[QString::fromStdString(m_node.name)].draft.write(m_files->current(), m_editor->text());
        m_judgeSoon.start();
    });
    m_editor->setCompletions([this](int line, int column) {
        const auto& kept = m_kept[QString::fromStdString(m_node.name)];
        const auto* file = kept.draft.file(m_files->current());
        const auto series = [this](const CompletionContext& context) {
            return m_series->of(QString::fromStdString(m_node.name), context);
        };
        return file ? fileCompletions(toJudge(kept, *file), line, column, series) : FileCompletions{};
    });
    m_series = new SeriesNames(controller, this);
    connect(m_series, &SeriesNames::arrived, m_editor, &FileEditor::seriesArrived);
    m_editor->setMeanings([this](int line, int column) {
        const auto& kept = m_kept[QString::fromStdString(m_node.name)];
        const auto* file = kept.draft.file(m_files->current());
        return file ? meaningOfKey(toJudge(kept, *file), line, column) : QString();
    });
    connect(m_editor, &FileEditor::dropRefused, &m_controller, &LabAccess::refused);
    connect(m_editor, &FileEditor::loadWanted, this, &ConfigurationPage::reload);
    connect(m_editor, &FileEditor::putBackWanted, this, [this](int line) {
        if (const auto* file = m_kept[QString::fromStdString(m_node.name)].draft.file(m_files->current()))
            m_editor->replaceText(putBack(m_editor->text(), file->given, line));
    });
    connect(m_files, &TabStrip::currentChanged, this, [this] {
        showFile();
        showState();
    });
    connect(m_flags, &FlagList::edited, this, [this] {
        auto& draft = m_kept[QString::fromStdString(m_node.name)].draft;
        draft.writeFlags(m_flags->flags());
        m_flags->show(draft);
        showState();
    });
    connect(m_flags, &FlagList::startWanted, this, &ConfigurationPage::restart);
    connect(m_reload, &QPushButton::clicked, this, &ConfigurationPage::reload);
    connect(m_restart, &QPushButton::clicked, this, &ConfigurationPage::restart);
    connect(m_undo, &QPushButton::clicked, this, [this] {
        m_kept[QString::fromStdString(m_node.name)].draft.undo();
        apply();
    });
    connect(m_given, &QPushButton::clicked, this, [this] {
        m_kept[QString::fromStdString(m_node.name)].draft.restore();
        apply();
    });
    connect(&Theme::instance(), &Theme::changed, this, &ConfigurationPage::arrange);
    arrange();
}

void ConfigurationPage::makeHead(QVBoxLayout* column)
{
    auto* head = new QHBoxLayout;
    m_files = new TabStrip(this, TabStrip::Look::Segments);
    m_files->setObjectName(QStringLiteral("configurationFiles"));
    m_files->setAccessibleName(tr("Files"));
    head->setContentsMargins(besidePage, 3, 0, 3);
    head->addWidget(m_files);
    head->addStretch(1);
    column->addLayout(head);
    column->addWidget(makeHairline(this));
}

/// The status is above the buttons, so that they don't move when it grows.
void ConfigurationPage::makeFoot(QVBoxLayout* column)
{
    auto* foot = new QVBoxLayout;
    foot->setContentsMargins(besidePage, 4, besidePage, 6);
    foot->setSpacing(4);
    m_state = new WrapLabel(this);
    m_state->setObjectName(QStringLiteral("configurationState"));
    m_state->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_difference = new QLabel(this);
    m_difference->setObjectName(QStringLiteral("configurationDifference"));
    m_difference->setProperty("role", "muted");
    m_difference->setToolTip(tr("Compared with the lab's file"));
    auto* said = new QHBoxLayout;
    said->setSpacing(12);
    said->addWidget(m_state, 1);
    said->addWidget(m_difference, 0, Qt::AlignBottom);
    foot->addLayout(said);
    m_undo =
        makeButton(tr("Undo"), "configurationUndo", tr("Takes back the last change that was sent to the node"), this);
    m_given =
        makeButton(tr("Reset all"), "configurationGiven", tr("Resets all files and flags to the lab's versions"), this);
    m_restart =
        makeButton(tr("Restart"), "configurationRestart", tr("Restarts the node with these files and flags"), this);
    m_reload = makeButton(
        tr("Reload"), "configurationReload", tr("Makes the node load its files again, like SIGHUP (Ctrl+Enter)"), this);
    m_reload->setProperty("kind", "primary");
    auto* back = new QHBoxLayout;
    back->addWidget(m_undo);
    back->addWidget(m_given);
    back->addStretch(1);
    auto* forward = new QHBoxLayout;
    forward->addStretch(1);
    forward->addWidget(m_restart);
    forward->addWidget(m_reload);
    m_buttons = new QBoxLayout(QBoxLayout::LeftToRight);
    m_buttons->setSpacing(betweenButtons);
    m_buttons->addLayout(back);
    m_buttons->addLayout(forward);
    foot->addLayout(m_buttons);
    column->addLayout(foot);
}

/// Puts the four buttons in one row if they fit, otherwise in two.
void ConfigurationPage::arrange()
{
    int needed = 2 * besidePage - betweenButtons;
    for (const auto* button : {m_undo, m_given, m_restart, m_reload})
        needed += button->isHidden() ? 0 : button->sizeHint().width() + betweenButtons;
    // Use the parent's width: the scroll area stretches this page to whatever the row needs.
    const int room = parentWidget() ? parentWidget()->width() : width();
    m_buttons->setDirection(needed <= room ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_editor->setMinimumHeight(linesMin * (QFontMetrics(Theme::mono()).height() + NotedLayout::gap));
}

void ConfigurationPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

} // namespace halab::app
