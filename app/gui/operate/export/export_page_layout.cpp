// Builds the widgets of ExportPage and adapts their layout to the window size.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_questions.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/pair_list.h"
#include "gui/operate/export/proof_list.h"
#include "gui/operate/export/reasoned_text.h"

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

/// Sizes in multiples of the font size. Below the width threshold the settings get their own tab, and below either
/// threshold the verification commands do.
constexpr int wideFrom = 76, highFrom = 50, leftLetters = 27, proofLetters = 15, trialLetters = 8;

const QString questionsPart = QStringLiteral("questions"), filePart = QStringLiteral("file"),
              proofPart = QStringLiteral("proof");

} // namespace

ExportPage::ExportPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("exportPage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeTopBar());
    m_parts = new TabStrip(this);
    m_parts->setObjectName(QStringLiteral("exportParts"));
    m_parts->setAccessibleName(tr("Parts of this page"));
    m_parts->setContentsMargins(14, 0, 14, 0);
    column->addWidget(m_parts);
    m_row = new QHBoxLayout;
    m_row->setSpacing(0);
    m_row->addWidget(makeLeft());
    auto* middle = new QVBoxLayout;
    middle->setSpacing(0);
    m_fileBox = new QWidget(this);
    auto* file = new QVBoxLayout(m_fileBox);
    file->setContentsMargins(0, 0, 0, 0);
    file->setSpacing(0);
    file->addWidget(makeFileHead());
    file->addWidget(makeHairline(m_fileBox));
    m_text = new ReasonedText(m_fileBox);
    file->addWidget(m_text, 1);
    m_proofs = new ProofList(this);
    middle->addWidget(m_fileBox, 1);
    middle->addWidget(m_proofs);
    m_row->addLayout(middle, 1);
    column->addLayout(m_row, 1);
    column->addWidget(makeStatusBar());

    connect(m_questions, &ExportQuestions::changed, this, &ExportPage::make);
    connect(m_files, &PairList::chosen, this, &ExportPage::showFile);
    connect(m_parts, &TabStrip::currentChanged, this, &ExportPage::arrange);
    connect(m_look, &TabStrip::currentChanged, this,
        [this](const QString& id) { m_text->setReasonsShown(id == QStringLiteral("reasons")); });
    const auto key = [this](const QKeySequence& keys, auto action) {
        connect(new QShortcut(keys, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut), &QShortcut::activated,
            this, action);
    };
    key(QKeySequence::Save, [this] { m_save->click(); });
    key(Qt::Key_F8, [this] { m_text->goToMark(1); });
    key(Qt::SHIFT | Qt::Key_F8, [this] { m_text->goToMark(-1); });
    key(Qt::Key_Escape, [this] { Q_EMIT backWanted(); });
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
    m_back = makeIconButton(bar, "exportBack", tr("Back to the lab"), QStringLiteral("Esc"));
    auto* title = new QLabel(tr("Export"), bar);
    title->setProperty("role", "title");
    m_about = new ElidedLabel(bar);
    m_about->setProperty("role", "muted");
    m_save = new QPushButton(tr("Save"), bar);
    m_save->setObjectName(QStringLiteral("exportSave"));
    m_save->setProperty("kind", "primary");
    m_save->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_theme = makeIconButton(bar, "exportTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_back);
    row->addSpacing(4);
    row->addWidget(title);
    row->addWidget(m_about, 1);
    row->addStretch(0);
    row->addWidget(m_save);
    row->addWidget(m_theme);
    connect(m_back, &QToolButton::clicked, this, &ExportPage::backWanted);
    connect(m_theme, &QToolButton::clicked, this, &ExportPage::themeWanted);
    connect(m_save, &QPushButton::clicked, this, &ExportPage::chooseFolder);
    return bar;
}

QWidget* ExportPage::makeLeft()
{
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* panel = new QFrame(scroll);
    panel->setObjectName(QStringLiteral("guidePanel"));
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(8);
    m_questions = new ExportQuestions(panel);
    column->addWidget(m_questions);
    column->addSpacing(4);
    column->addWidget(makeHairline(panel));
    m_fileCount = new WrapLabel(panel);
    m_fileCount->setProperty("role", "section");
    column->addWidget(m_fileCount);
    m_files = new PairList(tr("Files"), panel);
    m_files->setObjectName(QStringLiteral("exportFiles"));
    column->addWidget(m_files);
    m_notes = new WrapLabel(panel);
    m_notes->setObjectName(QStringLiteral("exportNotes"));
    m_notes->setProperty("role", "muted");
    column->addWidget(m_notes);
    column->addStretch(1);
    scroll->setWidget(panel);
    m_left = scroll;
    return scroll;
}

QWidget* ExportPage::makeFileHead()
{
    auto* head = new QFrame(m_fileBox);
    head->setObjectName(QStringLiteral("canvasBar"));
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(18, 8, 14, 8);
    row->setSpacing(8);
    m_fileName = new ElidedLabel(head);
    m_fileName->setProperty("role", "title");
    m_look = new TabStrip(head, TabStrip::Look::Segments);
    m_look->setObjectName(QStringLiteral("exportLook"));
    m_look->setAccessibleName(tr("How the file is shown"));
    m_look->setTabs({{.id = QStringLiteral("reasons"), .title = tr("With reasons")},
        {.id = QStringLiteral("plain"), .title = tr("Plain text")}});
    auto* copy = new QPushButton(tr("Copy"), head);
    copy->setObjectName(QStringLiteral("exportCopy"));
    connect(copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_text->text()); });
    row->addWidget(m_fileName, 1);
    row->addWidget(m_look);
    row->addWidget(copy);
    return head;
}

QFrame* ExportPage::makeStatusBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 4, 14, 4);
    m_checked = new ElidedLabel(bar);
    m_checked->setObjectName(QStringLiteral("exportChecked"));
    m_checked->setProperty("role", "muted");
    m_open = new QToolButton(bar);
    m_open->setObjectName(QStringLiteral("exportOpen"));
    m_open->setProperty("kind", "link");
    m_open->setFocusPolicy(Qt::StrongFocus);
    m_open->hide();
    connect(m_open, &QToolButton::clicked, this,
        [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_open->property("folder").toString())); });
    m_trial = new ExportTrial(bar);
    connect(m_trial, &ExportTrial::progressed, this, [this](const QString& sentence) { m_checked->setText(sentence); });
    connect(m_trial, &ExportTrial::finished, this, &ExportPage::takeTried);
    row->addWidget(m_trial);
    row->addWidget(m_checked, 1);
    row->addWidget(m_open);
    return bar;
}

void ExportPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

/// Shows all sections together if there is space, and as tabs otherwise.
void ExportPage::arrange()
{
    const int letter = Theme::letter();
    const bool isWide = width() >= wideFrom * letter, isHigh = height() >= highFrom * letter;
    QList<TabStrip::Tab> parts;
    if (!isWide)
        parts.append({.id = questionsPart, .title = tr("Settings")});
    parts.append({.id = filePart, .title = tr("Files")});
    if (!isHigh || !isWide)
        parts.append({.id = proofPart, .title = tr("Prove that it works")});
    m_parts->setTabs(parts);
    m_parts->setVisible(parts.size() > 1);
    const auto current = m_parts->current();
    m_left->setVisible(isWide || current == questionsPart);
    m_fileBox->setVisible(current == filePart);
    m_proofs->setVisible((isWide && isHigh) || current == proofPart);
    m_row->setStretch(0, isWide ? 0 : 1);
    m_row->setStretch(1, isWide || current != questionsPart ? 1 : 0);
    m_left->setMinimumWidth(isWide ? leftLetters * letter : 0);
    m_left->setMaximumWidth(isWide ? leftLetters * letter : QWIDGETSIZE_MAX);
    m_proofs->setMinimumHeight(isWide && isHigh ? proofLetters * letter : 0);
    m_proofs->setMaximumHeight(isWide && isHigh ? proofLetters * letter : QWIDGETSIZE_MAX);
    m_about->setVisible(isWide);
    m_trial->setFixedSize(trialLetters * letter, letter / 2);
}

void ExportPage::applyTheme()
{
    const auto& color = Theme::instance().colors().text;
    m_back->setIcon(symbolIcon(Symbol::Back, color));
    m_theme->setIcon(symbolIcon(Symbol::Theme, color));
    arrange();
}

} // namespace halab::app
