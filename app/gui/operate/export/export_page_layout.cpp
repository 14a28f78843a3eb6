// Builds the widgets of ExportPage and adapts their layout to the window size.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_generator.h"
#include "gui/operate/export/export_overview.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/missing_value_list.h"
#include "gui/operate/export/pair_list.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>
#include <QToolButton>
#include <QUrl>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Sizes of the export page, in multiples of the font size. Below exportWideWidthMin, the settings get their own tab,
/// and the list of files moves above the file.
constexpr int exportWideWidthMin = 76, settingsPaneWidth = 27, fileListHeight = 9, trialBarWidth = 8;

const QString overviewTabId = QStringLiteral("overview"), settingsTabId = QStringLiteral("questions"),
              fileTabId = QStringLiteral("file");

/// Returns a scroll area that shows `content` at the top of a panel.
QScrollArea* makeExportSidePane(QWidget* content, QWidget* parent)
{
    auto* scroll = new QScrollArea(parent);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* panel = new QFrame(scroll);
    panel->setObjectName(QStringLiteral("guidePanel"));
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(16, 12, 16, 12);
    column->addWidget(content);
    column->addStretch(1);
    scroll->setWidget(panel);
    return scroll;
}

} // namespace

ExportPage::ExportPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("exportPage"));
    auto* column = makeTightColumn(this);
    column->addWidget(makeTopBar());
    m_tabs = new TabStrip(this);
    m_tabs->setObjectName(QStringLiteral("exportParts"));
    m_tabs->setAccessibleName(tr("Parts of this page"));
    m_tabs->setContentsMargins(14, 0, 14, 0);
    column->addWidget(m_tabs);
    column->addWidget(makeHairline(this));
    m_settingsForm = new ExportSettingsForm(this);
    auto* row = new QHBoxLayout;
    row->setSpacing(1);
    row->addWidget(m_settingsPane = makeExportSidePane(m_settingsForm, this), 1);
    row->addWidget(m_overview = new ExportOverview(this), 1);
    row->addWidget(m_filesPane = makeFilesPane(), 1);
    column->addLayout(row, 1);
    column->addWidget(makeStatusBar());

    m_generator = new ExportGenerator([this](const auto& generated) { onGenerated(generated); }, this);
    connect(m_settingsForm, &ExportSettingsForm::changed, this, &ExportPage::regenerate);
    connect(m_overview->missingValues(), &MissingValueList::settingRequested, this, &ExportPage::showSetting);
    connect(m_overview->missingValues(), &MissingValueList::lineRequested, this, &ExportPage::showLine);
    connect(m_files, &PairList::selectedByUser, this, &ExportPage::showFile);
    connect(m_files, &PairList::selectedByUser, this, &ExportPage::scrollToSelectedFile);
    connect(m_tabs, &TabStrip::currentChanged, this, &ExportPage::updateLayout);
    connect(m_viewModeTabs, &TabStrip::currentChanged, this,
        [this](const QString& id) { m_fileView->setReasonsShown(id == QStringLiteral("reasons")); });
    const auto addShortcut = [this](const QKeySequence& keys, auto action) {
        new QShortcut(keys, this, this, action, Qt::WidgetWithChildrenShortcut);
    };
    addShortcut(QKeySequence::Save, [this] { m_saveButton->click(); });
    const auto goToAnnotation = [this](int direction) {
        m_tabs->setCurrent(fileTabId);
        m_fileView->goToAnnotation(direction);
    };
    addShortcut(Qt::Key_F8, [goToAnnotation] { goToAnnotation(1); });
    addShortcut(Qt::SHIFT | Qt::Key_F8, [goToAnnotation] { goToAnnotation(-1); });
    addShortcut(Qt::Key_Escape, [this] { Q_EMIT backRequested(); });
    connect(&Theme::instance(), &Theme::changed, this, &ExportPage::applyTheme);
    applyTheme();
}

QFrame* ExportPage::makeTopBar()
{
    auto [bar, row] = makePageBar(this, "topBar", {14, 9, 14, 9});
    row->setSpacing(8);
    m_backButton = makeIconButton(bar, "exportBack", tr("Back to the lab"), QStringLiteral("Esc"));
    auto* title = makeLineLabel(tr("Export"), "title", bar);
    m_subtitle = new ElidedLabel(bar);
    m_subtitle->setProperty("role", "muted");
    m_saveButton = makePushButton(bar, "exportSave", tr("Save"));
    m_saveButton->setProperty("kind", "primary");
    m_saveButton->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_elsewhereButton = makePushButton(bar, "exportElsewhere", tr("Save elsewhere…"));
    m_elsewhereButton->hide();
    m_themeButton = makeIconButton(bar, "exportTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_backButton);
    row->addSpacing(4);
    row->addWidget(title);
    row->addWidget(m_subtitle, 1);
    row->addStretch(0);
    row->addWidget(m_elsewhereButton);
    row->addWidget(m_saveButton);
    row->addWidget(m_themeButton);
    connect(m_backButton, &QToolButton::clicked, this, &ExportPage::backRequested);
    connect(m_themeButton, &QToolButton::clicked, this, &ExportPage::themeToggleRequested);
    connect(m_saveButton, &QPushButton::clicked, this, [this] { chooseFolder(); });
    connect(m_elsewhereButton, &QPushButton::clicked, this, [this] { chooseFolder(false); });
    return bar;
}

QWidget* ExportPage::makeFilesPane()
{
    auto* pane = new QWidget(this);
    m_files = new PairList(tr("Files"), pane);
    m_files->setObjectName(QStringLiteral("exportFiles"));
    m_filesRow = new QHBoxLayout(pane);
    m_filesRow->setContentsMargins(0, 0, 0, 0);
    m_filesRow->setSpacing(1);
    m_filesRow->addWidget(m_fileListPane = makeExportSidePane(m_files, pane));
    auto* file = new QVBoxLayout;
    file->setSpacing(0);
    m_filesRow->addLayout(file, 1);
    file->addWidget(makeFileHeader());
    file->addWidget(makeHairline(pane));
    file->addWidget(m_fileView = new AnnotatedFileView(pane), 1);
    return pane;
}

QWidget* ExportPage::makeFileHeader()
{
    auto* header = new QFrame(this);
    header->setObjectName(QStringLiteral("canvasBar"));
    auto* row = new QHBoxLayout(header);
    row->setContentsMargins(18, 8, 14, 8);
    row->setSpacing(8);
    m_fileName = new ElidedLabel(header);
    m_fileName->setProperty("role", "title");
    m_viewModeTabs = new TabStrip(header, TabStrip::Look::Segments);
    m_viewModeTabs->setObjectName(QStringLiteral("exportLook"));
    m_viewModeTabs->setAccessibleName(tr("How the file is shown"));
    m_viewModeTabs->setTabs({{.id = QStringLiteral("reasons"), .title = tr("With reasons")},
        {.id = QStringLiteral("plain"), .title = tr("Plain text")}});
    auto* copy = makePushButton(header, "exportCopy", tr("Copy"));
    connect(copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_fileView->text()); });
    row->addWidget(m_fileName, 1);
    row->addWidget(m_viewModeTabs);
    row->addWidget(copy);
    return header;
}

QFrame* ExportPage::makeStatusBar()
{
    auto [bar, row] = makePageBar(this, "statusBar", {14, 4, 14, 4});
    m_statusLabel = new ElidedLabel(bar);
    m_statusLabel->setObjectName(QStringLiteral("exportChecked"));
    m_statusLabel->setProperty("role", "muted");
    m_openFolderButton = new QToolButton(bar);
    m_openFolderButton->setObjectName(QStringLiteral("exportOpen"));
    m_openFolderButton->setProperty("kind", "link");
    m_openFolderButton->setFocusPolicy(Qt::StrongFocus);
    m_openFolderButton->hide();
    connect(m_openFolderButton, &QToolButton::clicked, this,
        [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_openFolderButton->property("folder").toString())); });
    m_trial = new ExportTrial(bar);
    connect(m_trial, &ExportTrial::progressed, this, [this](const QString& status) { m_statusLabel->setText(status); });
    connect(m_trial, &ExportTrial::finished, this, &ExportPage::onTrialFinished);
    row->addWidget(m_trial);
    row->addWidget(m_statusLabel, 1);
    row->addWidget(m_openFolderButton);
    return bar;
}

void ExportPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

void ExportPage::focusFirst()
{
    m_tabs->setCurrent(overviewTabId);
    m_overview->verticalScrollBar()->setValue(0);
    if (m_settingsPane->isVisible())
        m_settingsForm->targets()->setFocus();
    else
        m_overview->setFocus();
}

void ExportPage::showSetting(const exports::MissingValue& value)
{
    QWidget* field = m_settingsForm->supplyValue(value);
    if (m_settingsPane->isHidden() && value.isSampleTarget) // There is nothing left to enter.
        return m_overview->setFocus();
    if (m_settingsPane->isHidden())
        m_tabs->setCurrent(settingsTabId);
    flushLayoutRequests();
    field->setFocus(Qt::ShortcutFocusReason);
    m_settingsPane->ensureWidgetVisible(field);
}

void ExportPage::showLine(const exports::ExportedLine& line)
{
    m_files->setCurrent(sanitizeLine(line.file));
    m_tabs->setCurrent(fileTabId);
    flushLayoutRequests();
    scrollToSelectedFile();
    m_fileView->selectLine(line.line - 1);
}

void ExportPage::scrollToSelectedFile()
{
    const QPoint row = m_files->visualItemRect(m_files->currentItem()).center();
    m_fileListPane->ensureVisible(0, m_files->mapToParent(row).y(), 0, 2 * Theme::letter());
}

void ExportPage::updateLayout()
{
    const int fontSize = Theme::letter();
    const bool isWide = width() >= exportWideWidthMin * fontSize;
    QList<TabStrip::Tab> tabs{{.id = overviewTabId, .title = tr("Overview")}, {.id = fileTabId, .title = tr("Files")}};
    if (!isWide)
        tabs.insert(1, {.id = settingsTabId, .title = tr("Settings")});
    m_tabs->setTabs(tabs);
    const auto current = m_tabs->current();
    m_settingsPane->setVisible(current == (isWide ? overviewTabId : settingsTabId));
    m_overview->setVisible(current == overviewTabId);
    m_filesPane->setVisible(current == fileTabId);
    m_filesRow->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    for (QWidget* pane : {m_settingsPane, m_fileListPane}) {
        pane->setMinimumWidth(isWide ? settingsPaneWidth * fontSize : 0);
        pane->setMaximumWidth(isWide ? settingsPaneWidth * fontSize : QWIDGETSIZE_MAX);
    }
    m_fileListPane->setMaximumHeight(isWide ? QWIDGETSIZE_MAX : fileListHeight * fontSize);
    showFile();
    m_subtitle->setVisible(isWide);
    m_trial->setFixedSize(trialBarWidth * fontSize, fontSize / 2);
}

void ExportPage::applyTheme()
{
    const auto& color = Theme::instance().colors().text;
    m_backButton->setIcon(symbolIcon(Symbol::Back, color));
    m_themeButton->setIcon(symbolIcon(Symbol::Theme, color));
    updateLayout();
}

} // namespace halab::app
