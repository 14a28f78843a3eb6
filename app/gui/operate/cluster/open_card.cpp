#include "gui/operate/cluster/open_card.h"

#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/measures.h"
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
    auto* about = new WrapLabel(this);
    about->setText(tr("HA Lab starts the cluster that they describe, on this machine only."));
    about->setProperty("role", "muted");
    column->addWidget(m_title);
    column->addWidget(about);
    column->addSpacing(12);
    column->addWidget(makeField(), 1);
    column->addSpacing(12);
    column->addWidget(makePromises());
    connect(&Theme::instance(), &Theme::changed, this, &OpenCard::dress);
    offer({});
    complain({}, {});
    dress();
}

QWidget* OpenCard::makeField()
{
    m_field = new QFrame(this);
    m_field->setObjectName(QStringLiteral("dropField"));
    auto* column = new QVBoxLayout(m_field);
    column->setContentsMargins(18, 18, 18, 18);
    column->setSpacing(8);
    m_picture = new QLabel(m_field);
    m_invitation = new WrapLabel(m_field);
    m_invitation->setObjectName(QStringLiteral("invitation"));
    m_names = new WrapLabel(m_field);
    m_names->setProperty("role", "muted");
    m_names->setText(QStringLiteral("compose.yaml\nprometheus.yml  alertmanager.yml  rules.yml"));
    for (auto* label : {m_picture, static_cast<QLabel*>(m_invitation), static_cast<QLabel*>(m_names)})
        label->setAlignment(Qt::AlignCenter);
    m_complaint = new QFrame(m_field);
    m_complaint->setProperty("card", "alert");
    auto* said = new QVBoxLayout(m_complaint);
    said->setContentsMargins(14, 10, 14, 10);
    said->setSpacing(3);
    m_complaintTitle = new WrapLabel(m_complaint);
    m_complaintTitle->setProperty("role", "title");
    m_why = new WrapLabel(m_complaint);
    m_why->setObjectName(QStringLiteral("openError"));
    m_why->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    said->addWidget(m_complaintTitle);
    said->addWidget(m_why);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    m_files = new QPushButton(tr("Choose files…"), m_field);
    m_files->setObjectName(QStringLiteral("chooseFiles"));
    m_files->setToolTip(tr("Ctrl+O"));
    m_folder = new QPushButton(tr("Choose a folder…"), m_field);
    m_folder->setObjectName(QStringLiteral("chooseFolder"));
    buttons->addStretch(1);
    buttons->addWidget(m_files);
    buttons->addWidget(m_folder);
    buttons->addStretch(1);
    column->addStretch(1);
    column->addWidget(m_picture);
    column->addWidget(m_invitation);
    column->addWidget(m_names);
    column->addWidget(m_complaint);
    column->addSpacing(4);
    column->addLayout(buttons);
    column->addStretch(1);
    connect(m_files, &QPushButton::clicked, this, &OpenCard::filesWanted);
    connect(m_folder, &QPushButton::clicked, this, &OpenCard::folderWanted);
    return m_field;
}

QWidget* OpenCard::makePromises()
{
    auto* box = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    for (const auto& text : {tr("HA Lab reads your files but never changes them."),
             tr("No notification leaves this machine. Stand-ins replace Slack, mail and pagers."),
             tr("HA Lab lists mistakes that prevent high availability, with file and line.")}) {
        auto* row = new QHBoxLayout;
        row->setSpacing(10);
        auto* tick = new QLabel(box);
        auto* promise = new WrapLabel(box);
        promise->setText(text);
        row->addWidget(tick, 0, Qt::AlignTop);
        row->addWidget(promise, 1);
        column->addLayout(row);
        m_ticks << tick;
    }
    return box;
}

void OpenCard::offer(const QString& what)
{
    m_isOffered = !what.isEmpty();
    m_invitation->setText(m_isOffered ? what : tr("Drop files or a folder here"));
    dress();
}

void OpenCard::complain(const QString& title, const QString& why)
{
    m_complaintTitle->setText(title);
    m_why->setText(breakable(shownText(why)));
    m_complaint->setVisible(!why.isEmpty());
    m_picture->setVisible(why.isEmpty());
    m_names->setVisible(why.isEmpty());
}

QString OpenCard::complaint() const
{
    return m_complaint->isHidden() ? QString() : m_why->text().remove(QChar(0x200B));
}

void OpenCard::dress()
{
    constexpr int pictureSide = 40, tickSide = 15;
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(1.3, QFont::DemiBold));
    m_invitation->setFont(Theme::font(1.1, QFont::DemiBold));
    m_names->setFont(Theme::mono(0.95));
    m_field->setStyleSheet(QStringLiteral("QFrame#dropField { background:%1; border:%2 %3; border-radius:10px; }")
                               .arg((m_isOffered ? colors.accentSoft : colors.canvas).name(),
                                   m_isOffered ? QStringLiteral("2px solid") : QStringLiteral("1px dashed"),
                                   (m_isOffered ? colors.accent : colors.muted).name()));
    m_picture->setPixmap(symbolPixmap(Symbol::Into, colors.accentText, atTextSize(pictureSide)));
    for (auto* tick : m_ticks)
        tick->setPixmap(symbolPixmap(Symbol::Check, colors.ok, atTextSize(tickSide)));
}

} // namespace halab::app
