#include "gui/operate/export/verification_list.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QPushButton>

namespace halab::app {

VerificationList::VerificationList(QWidget* parent)
    : QScrollArea(parent)
{
    setObjectName(QStringLiteral("exportProofs"));
    setAccessibleName(tr("Prove that it works"));
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_rows = new QWidget(this);
    m_grid = new QGridLayout(m_rows);
    m_grid->setContentsMargins(18, 10, 14, 12);
    m_grid->setHorizontalSpacing(18);
    m_grid->setVerticalSpacing(5);
    m_grid->setColumnStretch(0, 3);
    m_grid->setColumnStretch(1, 1);
    auto* title = new WrapLabel(m_rows);
    title->setText(tr("Prove that it works"));
    title->setProperty("role", "title");
    m_copyButton = new QPushButton(tr("Copy all"), m_rows);
    m_copyButton->setObjectName(QStringLiteral("copyProofs"));
    connect(m_copyButton, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_text); });
    m_grid->addWidget(title, 0, 0);
    m_grid->addWidget(m_copyButton, 0, 1, Qt::AlignRight);
    setWidget(m_rows);
}

void VerificationList::show(const std::vector<deploy::VerificationStep>& proofs)
{
    m_text.clear();
    for (const auto& name : {QStringLiteral("proof"), QStringLiteral("shows")})
        for (auto* old : m_rows->findChildren<WrapLabel*>(name))
            delete old;
    int row = 1;
    for (const auto& proof : proofs) {
        const auto command = QString::fromStdString(proof.command);
        m_text += command + u'\n';
        auto* code = new WrapLabel(m_rows);
        code->setObjectName(QStringLiteral("proof"));
        code->setFont(Theme::mono());
        code->setText(addBreakHints(sanitizeText(command)));
        code->setTextInteractionFlags(Qt::TextSelectableByMouse);
        auto* expectedLabel = new WrapLabel(m_rows);
        expectedLabel->setObjectName(QStringLiteral("shows"));
        expectedLabel->setProperty("role", "muted");
        expectedLabel->setText(sanitizeText(proof.expectedResult));
        m_grid->addWidget(code, row, 0, Qt::AlignTop);
        m_grid->addWidget(expectedLabel, row, 1, Qt::AlignTop);
        ++row;
    }
    m_grid->setRowStretch(row, 1);
}

} // namespace halab::app
