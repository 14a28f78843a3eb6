// Creates, connects and lays out the widgets of ConfigurationPage.

#include "gui/inspector/configuration/annotated_text_layout.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/expression/series_names.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_access.h"

#include <QFrame>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Validation waits this long after the last keystroke, so that unfinished input is not flagged.
constexpr int validationDelayMs = 300;
/// Minimum height of the configuration editor, in lines. The editor shrinks down to this height to keep the buttons
/// below it visible. If they still do not fit, the page scrolls.
constexpr int editorLinesMin = 3;
constexpr int pageSideMargin = 16, footerButtonSpacing = 6;

QPushButton* makeFooterButton(const QString& text, const char* name, const QString& toolTip, QWidget* parent)
{
    auto* button = new QPushButton(parent);
    button->setText(text);
    button->setObjectName(QString::fromLatin1(name));
    button->setToolTip(toolTip);
    return button;
}

} // namespace

ConfigurationPage::ConfigurationPage(LabAccess& controller, QWidget* parent)
    : InspectorPage(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("configurationPage"));
    setAccessibleName(tr("Configuration"));
    auto* column = makeTightColumn(this);
    buildHeader(column);
    m_editor = new FileEditor(this);
    column->addWidget(m_editor, 1);
    m_noFilesLabel = new WrapLabel(this);
    m_noFilesLabel->setMargin(16);
    m_noFilesLabel->hide();
    column->addWidget(m_noFilesLabel);
    m_flags = new FlagList(this);
    m_flags->hide();
    column->addWidget(m_flags, 1);
    column->addWidget(makeHairline(this));
    buildFooter(column);

    m_validationTimer.setSingleShot(true);
    m_validationTimer.setInterval(validationDelayMs);
    connect(&m_validationTimer, &QTimer::timeout, this, [this] {
        showFile();
        updateFooter();
        scheduleLint();
    });
    connect(m_editor, &FileEditor::edited, this, [this] {
        m_nodeStates[QString::fromStdString(m_node.name)].draft.setFileText(m_fileTabs->current(), m_editor->text());
        m_validationTimer.start();
    });
    m_editor->setCompletionProvider([this](int line, int column) {
        const auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
        const auto* file = nodeState.draft.file(m_fileTabs->current());
        const auto series = [this](const CompletionContext& context) {
            return m_series->of(QString::fromStdString(m_node.name), context);
        };
        return file ? fileCompletions(validationInput(nodeState, *file), line, column, series) : FileCompletions{};
    });
    m_series = new SeriesNames(controller, this);
    connect(m_series, &SeriesNames::arrived, m_editor, &FileEditor::onSeriesNamesLoaded);
    m_editor->setKeyHelpProvider([this](int line, int column) {
        const auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
        const auto* file = nodeState.draft.file(m_fileTabs->current());
        return file ? keyHelpAt(validationInput(nodeState, *file), line, column) : QString();
    });
    connect(m_editor, &FileEditor::dropRejected, &m_controller, &LabAccess::refused);
    connect(m_editor, &FileEditor::reloadRequested, this, &ConfigurationPage::reload);
    connect(m_editor, &FileEditor::revertHunkRequested, this, [this](int line) {
        if (const auto* file = m_nodeStates[QString::fromStdString(m_node.name)].draft.file(m_fileTabs->current()))
            m_editor->replaceText(revertHunk(m_editor->text(), file->original, line));
    });
    connect(m_fileTabs, &TabStrip::currentChanged, this, [this] {
        showFile();
        updateFooter();
    });
    connect(m_flags, &FlagList::edited, this, [this] {
        auto& draft = m_nodeStates[QString::fromStdString(m_node.name)].draft;
        draft.setFlags(m_flags->flags());
        m_flags->showDraft(draft);
        updateFooter();
    });
    connect(m_reloadButton, &QPushButton::clicked, this, &ConfigurationPage::reload);
    connect(m_restartButton, &QPushButton::clicked, this, &ConfigurationPage::restart);
    connect(m_undoButton, &QPushButton::clicked, this, [this] {
        m_nodeStates[QString::fromStdString(m_node.name)].draft.undo();
        showDraft();
    });
    connect(m_resetButton, &QPushButton::clicked, this, [this] {
        m_nodeStates[QString::fromStdString(m_node.name)].draft.resetToOriginal();
        showDraft();
    });
    connect(&Theme::instance(), &Theme::changed, this, &ConfigurationPage::updateLayout);
    updateLayout();
}

void ConfigurationPage::buildHeader(QVBoxLayout* column)
{
    auto* header = new QHBoxLayout;
    m_fileTabs = new TabStrip(this, TabStrip::Look::Segments);
    m_fileTabs->setObjectName(QStringLiteral("configurationFiles"));
    m_fileTabs->setAccessibleName(tr("Files"));
    header->setContentsMargins(pageSideMargin, 3, 0, 3);
    header->addWidget(m_fileTabs);
    header->addStretch(1);
    column->addLayout(header);
    column->addWidget(makeHairline(this));
}

/// Builds the page's footer. The status message goes above the buttons, so that the buttons don't move when the message
/// grows.
void ConfigurationPage::buildFooter(QVBoxLayout* column)
{
    auto* footer = new QVBoxLayout;
    footer->setContentsMargins(pageSideMargin, 4, pageSideMargin, 6);
    footer->setSpacing(4);
    m_statusLabel = makeSelectableLabel({}, this);
    m_statusLabel->setObjectName(QStringLiteral("configurationState"));
    m_diffLabel = new QLabel(this);
    m_diffLabel->setObjectName(QStringLiteral("configurationDifference"));
    m_diffLabel->setProperty("role", "muted");
    m_diffLabel->setToolTip(tr("Compared with the lab's file"));
    auto* statusRow = new QHBoxLayout;
    statusRow->setSpacing(12);
    statusRow->addWidget(m_statusLabel, 1);
    statusRow->addWidget(m_diffLabel, 0, Qt::AlignBottom);
    footer->addLayout(statusRow);
    m_undoButton = makeFooterButton(tr("Undo"), "configurationUndo",
        tr("Takes back your last change in the editor. The node loads nothing yet."), this);
    m_resetButton = makeFooterButton(tr("Reset all"), "configurationGiven",
        tr("Puts the lab's files and flags into the editor. The node loads nothing yet."), this);
    m_forAllReplicas = new CheckBox(tr("All replicas"), this);
    m_forAllReplicas->setObjectName(QStringLiteral("forAllReplicas"));
    m_forAllReplicas->setToolTip(tr("Reload and Restart also apply your change to the other replicas"));
    m_restartButton = makeFooterButton(
        tr("Restart"), "configurationRestart", tr("Restarts the node with these files and flags"), this);
    m_reloadButton = makeFooterButton(tr("Reload"), "configurationReload", QString(), this);
    m_reloadButton->setProperty("kind", "primary");
    auto* revertButtons = new QHBoxLayout;
    revertButtons->addWidget(m_undoButton);
    revertButtons->addWidget(m_resetButton);
    revertButtons->addStretch(1);
    auto* applyButtons = new QHBoxLayout;
    applyButtons->addStretch(1);
    applyButtons->addWidget(m_restartButton);
    applyButtons->addWidget(m_reloadButton);
    m_buttonLayout = new QBoxLayout(QBoxLayout::LeftToRight);
    m_buttonLayout->setSpacing(footerButtonSpacing);
    m_buttonLayout->addLayout(revertButtons, 1);
    m_applyLayout = new QBoxLayout(QBoxLayout::LeftToRight);
    m_applyLayout->addWidget(m_forAllReplicas);
    m_applyLayout->addLayout(applyButtons);
    m_buttonLayout->addLayout(m_applyLayout);
    footer->addLayout(m_buttonLayout);
    column->addLayout(footer);
}

/// Puts the footer's controls in one row if they fit, otherwise in two or three.
void ConfigurationPage::updateLayout()
{
    const auto widthOf = [](const QWidget* control) {
        return control->isHidden() ? 0 : control->sizeHint().width() + footerButtonSpacing;
    };
    const int neededToApply = 2 * pageSideMargin - footerButtonSpacing + widthOf(m_forAllReplicas) +
        widthOf(m_restartButton) + widthOf(m_reloadButton);
    const int needed = neededToApply + widthOf(m_undoButton) + widthOf(m_resetButton);
    // Use the parent's width: the scroll area stretches this page to whatever the row needs.
    const int availableWidth = parentWidget() ? parentWidget()->width() : width();
    m_buttonLayout->setDirection(needed <= availableWidth ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_applyLayout->setDirection(neededToApply <= availableWidth ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_editor->setMinimumHeight(editorLinesMin * (QFontMetrics(Theme::mono()).height() + AnnotatedTextLayout::lineGap));
}

/// Handles Ctrl+S for all fields of the page, and keeps Ctrl+D from the window, where it would start a drill.
bool ConfigurationPage::event(QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return InspectorPage::event(event);
    const auto* key = static_cast<QKeyEvent*>(event);
    if (key->modifiers() != Qt::ControlModifier || (key->key() != Qt::Key_S && key->key() != Qt::Key_D))
        return InspectorPage::event(event);
    if (event->type() == QEvent::KeyPress && key->key() == Qt::Key_S && !key->isAutoRepeat()) {
        if (!m_reloadButton->isHidden())
            reload();
        Q_EMIT saved();
    }
    event->accept();
    return true;
}

void ConfigurationPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

} // namespace halab::app
