#include "gui/operate/export/verification_list.h"

#include "base/text.h"
#include "export/documents/summary.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QPushButton>

#include <utility>

namespace halab::app {

VerificationList::VerificationList(QWidget* parent)
    : QScrollArea(parent)
{
    setObjectName(QStringLiteral("exportProofs"));
    setAccessibleName(tr("Install and verify"));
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
    title->setText(tr("Install and verify"));
    title->setProperty("role", "title");
    m_copyButton = new QPushButton(tr("Copy all"), m_rows);
    m_copyButton->setObjectName(QStringLiteral("copyProofs"));
    connect(m_copyButton, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_text); });
    m_grid->addWidget(title, 0, 0);
    m_grid->addWidget(m_copyButton, 0, 1, Qt::AlignRight);
    setWidget(m_rows);
}

void VerificationList::show(const exports::ExportResult& exported)
{
    m_text.clear();
    for (const auto& name : {QStringLiteral("proof"), QStringLiteral("shows")})
        for (auto* old : m_rows->findChildren<WrapLabel*>(name))
            delete old;
    for (int row = 0; row < m_grid->rowCount(); ++row)
        m_grid->setRowStretch(row, 0);
    int row = 1;
    auto steps = exported.runbook.installation;
    steps.insert(steps.end(), exported.runbook.verification.begin(), exported.runbook.verification.end());
    std::vector<std::string> machines;
    for (const auto& proof : steps) {
        if (std::exchange(machines, proof.machines) != proof.machines) {
            auto* heading = new WrapLabel(m_rows);
            heading->setObjectName(QStringLiteral("shows"));
            heading->setProperty("role", "section");
            heading->setText(tr("On %1").arg(sanitizeLine(joined(machines))));
            m_grid->addWidget(heading, row++, 0, 1, 2);
            m_text += QStringLiteral("# %1\n").arg(heading->text());
        }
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
        expectedLabel->setText(sanitizeText(exports::describeStep(exported, proof)));
        m_grid->addWidget(code, row, 0, Qt::AlignTop);
        m_grid->addWidget(expectedLabel, row, 1, Qt::AlignTop);
        ++row;
    }
    m_grid->setRowStretch(row, 1);
}

} // namespace halab::app
