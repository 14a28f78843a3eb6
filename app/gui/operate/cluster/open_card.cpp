#include "gui/operate/cluster/open_card.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/text_scaling.h"
#include "gui/operate/cluster/kind_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

OpenCard::OpenCard(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("openCard"));
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 18, 24, 18);
    column->setSpacing(3);
    m_title = new QLabel(tr("Open your own files"), this);
    auto* description =
        makePlainLabel(tr("HA Lab starts the cluster that they describe, on this machine only."), "muted", this);
    column->addWidget(m_title);
    column->addWidget(description);
    column->addSpacing(12);
    column->addWidget(makeDropArea(), 1);
    column->addSpacing(12);
    column->addWidget(makeAssurances());
    connect(&Theme::instance(), &Theme::changed, this, &OpenCard::applyTheme);
    showDropHint({});
    showError({}, {});
    applyTheme();
}

QWidget* OpenCard::makeDropArea()
{
    m_dropArea = new QFrame(this);
    m_dropArea->setObjectName(QStringLiteral("dropField"));
    auto* column = new QVBoxLayout(m_dropArea);
    column->setContentsMargins(18, 18, 18, 18);
    column->setSpacing(8);
    m_icon = new QLabel(m_dropArea);
    m_dropPrompt = new WrapLabel(m_dropArea);
    m_dropPrompt->setObjectName(QStringLiteral("invitation"));
    m_supportedFilesLabel = makePlainLabel(
        QStringLiteral("compose.yaml\nprometheus.yml  alertmanager.yml  rules.yml"), "muted", m_dropArea);
    for (auto* label : {m_icon, static_cast<QLabel*>(m_dropPrompt), static_cast<QLabel*>(m_supportedFilesLabel)})
        label->setAlignment(Qt::AlignCenter);
    m_errorBox = makeCardBox(m_dropArea, "alert");
    auto* errorLayout = new QVBoxLayout(m_errorBox);
    errorLayout->setContentsMargins(14, 10, 14, 10);
    errorLayout->setSpacing(3);
    m_errorTitle = makePlainLabel({}, "title", m_errorBox);
    m_errorReason = new WrapLabel(m_errorBox);
    m_errorReason->setObjectName(QStringLiteral("openError"));
    m_errorReason->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    errorLayout->addWidget(m_errorTitle);
    errorLayout->addWidget(m_errorReason);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    m_filesButton = makePushButton(m_dropArea, "chooseFiles", tr("Choose files…"));
    m_filesButton->setToolTip(tr("Ctrl+O"));
    auto* folderButton = makePushButton(m_dropArea, "chooseFolder", tr("Choose a folder…"));
    buttons->addStretch(1);
    buttons->addWidget(m_filesButton);
    buttons->addWidget(folderButton);
    buttons->addStretch(1);
    column->addStretch(1);
    column->addWidget(m_icon);
    column->addWidget(m_dropPrompt);
    column->addWidget(m_supportedFilesLabel);
    column->addWidget(m_errorBox);
    column->addSpacing(4);
    column->addLayout(buttons);
    column->addStretch(1);
    connect(m_filesButton, &QPushButton::clicked, this, &OpenCard::chooseFilesRequested);
    connect(folderButton, &QPushButton::clicked, this, &OpenCard::chooseFolderRequested);
    return m_dropArea;
}

QWidget* OpenCard::makeAssurances()
{
    auto* box = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    for (const auto& text : {tr("HA Lab changes your files only when you tell it to."),
             tr("No notification leaves this machine. Mocks replace Slack, mail and pagers."),
             tr("HA Lab lists mistakes that prevent high availability, with file and line.")}) {
        auto* row = new QHBoxLayout;
        row->setSpacing(10);
        auto* checkMark = new QLabel(box);
        auto* label = makePlainLabel(text, "", box);
        row->addWidget(checkMark, 0, Qt::AlignTop);
        row->addWidget(label, 1);
        column->addLayout(row);
        m_checkMarks << checkMark;
    }
    return box;
}

void OpenCard::showDropHint(const QString& name)
{
    m_isDragActive = !name.isEmpty();
    m_dropPrompt->setText(m_isDragActive ? name : tr("Drop files or a folder here"));
    applyTheme();
}

void OpenCard::showError(const QString& title, const QString& reason)
{
    m_errorTitle->setText(title);
    m_errorReason->setText(addBreakHints(sanitizeText(reason)));
    m_errorBox->setVisible(!reason.isEmpty());
    m_icon->setVisible(reason.isEmpty());
    m_supportedFilesLabel->setVisible(reason.isEmpty());
}

QString OpenCard::errorText() const
{
    return m_errorBox->isHidden() ? QString() : m_errorReason->text().remove(QChar(0x200B));
}

void OpenCard::applyTheme()
{
    constexpr int iconSize = 40, checkMarkSize = 15;
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(1.3, QFont::DemiBold));
    m_dropPrompt->setFont(Theme::font(1.1, QFont::DemiBold));
    m_supportedFilesLabel->setFont(Theme::mono(0.95));
    m_dropArea->setStyleSheet(QStringLiteral("QFrame#dropField { background:%1; border:%2 %3; border-radius:10px; }")
                                  .arg((m_isDragActive ? colors.accentSoft : colors.canvas).name(),
                                      m_isDragActive ? QStringLiteral("2px solid") : QStringLiteral("1px dashed"),
                                      (m_isDragActive ? colors.accent : colors.muted).name()));
    m_icon->setPixmap(symbolPixmap(Symbol::Into, colors.accentText, scaledToFont(iconSize)));
    for (auto* checkMark : m_checkMarks)
        checkMark->setPixmap(symbolPixmap(Symbol::Check, colors.ok, scaledToFont(checkMarkSize)));
}

} // namespace halab::app
