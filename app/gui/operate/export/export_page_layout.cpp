// Builds the widgets of ExportPage and adapts their layout to the window size.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/pair_list.h"
#include "gui/operate/export/verification_list.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QShortcut>
#include <QToolButton>
#include <QUrl>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Sizes of the export page, in multiples of the font size. Below exportWideWidthMin, the settings and the verification
/// commands each get their own tab. Below exportTallHeightMin, the verification commands get their own tab.
constexpr int exportWideWidthMin = 76, exportTallHeightMin = 50, settingsPaneWidth = 27, verificationListHeight = 15,
              trialBarWidth = 8;

const QString settingsTabId = QStringLiteral("questions"), fileTabId = QStringLiteral("file"),
              verificationTabId = QStringLiteral("proof");

} // namespace

ExportPage::ExportPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("exportPage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeTopBar());
    m_tabs = new TabStrip(this);
    m_tabs->setObjectName(QStringLiteral("exportParts"));
    m_tabs->setAccessibleName(tr("Parts of this page"));
    m_tabs->setContentsMargins(14, 0, 14, 0);
    column->addWidget(m_tabs);
    m_row = new QHBoxLayout;
    m_row->setSpacing(0);
    m_row->addWidget(makeSettingsPane());
    auto* middle = new QVBoxLayout;
    middle->setSpacing(0);
    m_fileBox = new QWidget(this);
    auto* file = new QVBoxLayout(m_fileBox);
    file->setContentsMargins(0, 0, 0, 0);
    file->setSpacing(0);
    m_summary = new ExportSummaryView(m_fileBox);
    file->addWidget(m_summary);
    file->addWidget(makeHairline(m_fileBox));
    file->addWidget(makeFileHeader());
    file->addWidget(makeHairline(m_fileBox));
    m_fileView = new AnnotatedFileView(m_fileBox);
    file->addWidget(m_fileView, 1);
    m_verificationList = new VerificationList(this);
    middle->addWidget(m_fileBox, 1);
    middle->addWidget(m_verificationList);
    m_row->addLayout(middle, 1);
    column->addLayout(m_row, 1);
    column->addWidget(makeStatusBar());

    connect(m_settingsForm, &ExportSettingsForm::changed, this, &ExportPage::regenerate);
    connect(m_files, &PairList::selectedByUser, this, &ExportPage::showFile);
    connect(m_tabs, &TabStrip::currentChanged, this, &ExportPage::updateLayout);
    connect(m_viewModeTabs, &TabStrip::currentChanged, this,
        [this](const QString& id) { m_fileView->setReasonsShown(id == QStringLiteral("reasons")); });
    const auto addShortcut = [this](const QKeySequence& keys, auto action) {
        connect(new QShortcut(keys, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut), &QShortcut::activated,
            this, action);
    };
    addShortcut(QKeySequence::Save, [this] { m_saveButton->click(); });
    addShortcut(Qt::Key_F8, [this] { m_fileView->goToAnnotation(1); });
    addShortcut(Qt::SHIFT | Qt::Key_F8, [this] { m_fileView->goToAnnotation(-1); });
    addShortcut(Qt::Key_Escape, [this] { Q_EMIT backRequested(); });
    connect(&Theme::instance(), &Theme::changed, this, &ExportPage::applyTheme);
    applyTheme();
}

QFrame* ExportPage::makeTopBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 9, 14, 9);
    row->setSpacing(8);
    m_backButton = makeIconButton(bar, "exportBack", tr("Back to the lab"), QStringLiteral("Esc"));
    auto* title = new QLabel(tr("Export"), bar);
    title->setProperty("role", "title");
    m_subtitle = new ElidedLabel(bar);
    m_subtitle->setProperty("role", "muted");
    m_saveButton = new QPushButton(tr("Save"), bar);
    m_saveButton->setObjectName(QStringLiteral("exportSave"));
    m_saveButton->setProperty("kind", "primary");
    m_saveButton->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_themeButton = makeIconButton(bar, "exportTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_backButton);
    row->addSpacing(4);
    row->addWidget(title);
    row->addWidget(m_subtitle, 1);
    row->addStretch(0);
    row->addWidget(m_saveButton);
    row->addWidget(m_themeButton);
    connect(m_backButton, &QToolButton::clicked, this, &ExportPage::backRequested);
    connect(m_themeButton, &QToolButton::clicked, this, &ExportPage::themeToggleRequested);
    connect(m_saveButton, &QPushButton::clicked, this, &ExportPage::chooseFolder);
    return bar;
}

QWidget* ExportPage::makeSettingsPane()
{
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* panel = new QFrame(scroll);
    panel->setObjectName(QStringLiteral("guidePanel"));
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(8);
    m_settingsForm = new ExportSettingsForm(panel);
    column->addWidget(m_settingsForm);
    column->addSpacing(4);
    column->addWidget(makeHairline(panel));
    m_fileCount = new WrapLabel(panel);
    m_fileCount->setProperty("role", "section");
    column->addWidget(m_fileCount);
    m_files = new PairList(tr("Files"), panel);
    m_files->setObjectName(QStringLiteral("exportFiles"));
    column->addWidget(m_files);
    column->addStretch(1);
    scroll->setWidget(panel);
    m_settingsPane = scroll;
    return scroll;
}

QWidget* ExportPage::makeFileHeader()
{
    auto* header = new QFrame(m_fileBox);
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
    auto* copy = new QPushButton(tr("Copy"), header);
    copy->setObjectName(QStringLiteral("exportCopy"));
    connect(copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_fileView->text()); });
    row->addWidget(m_fileName, 1);
    row->addWidget(m_viewModeTabs);
    row->addWidget(copy);
    return header;
}

QFrame* ExportPage::makeStatusBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 4, 14, 4);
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

/// Shows all sections together if there is space, and as tabs otherwise.
void ExportPage::updateLayout()
{
    const int fontSize = Theme::letter();
    const bool isWide = width() >= exportWideWidthMin * fontSize, isTall = height() >= exportTallHeightMin * fontSize;
    QList<TabStrip::Tab> tabs;
    if (!isWide)
        tabs.append({.id = settingsTabId, .title = tr("Settings")});
    tabs.append({.id = fileTabId, .title = tr("Files")});
    if (!isTall || !isWide)
        tabs.append({.id = verificationTabId, .title = tr("Install and verify")});
    m_tabs->setTabs(tabs);
    m_tabs->setVisible(tabs.size() > 1);
    const auto current = m_tabs->current();
    m_settingsPane->setVisible(isWide || current == settingsTabId);
    m_fileBox->setVisible(current == fileTabId);
    m_verificationList->setVisible((isWide && isTall) || current == verificationTabId);
    m_row->setStretch(0, isWide ? 0 : 1);
    m_row->setStretch(1, isWide || current != settingsTabId ? 1 : 0);
    m_settingsPane->setMinimumWidth(isWide ? settingsPaneWidth * fontSize : 0);
    m_settingsPane->setMaximumWidth(isWide ? settingsPaneWidth * fontSize : QWIDGETSIZE_MAX);
    m_verificationList->setMinimumHeight(isWide && isTall ? verificationListHeight * fontSize : 0);
    m_verificationList->setMaximumHeight(isWide && isTall ? verificationListHeight * fontSize : QWIDGETSIZE_MAX);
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
