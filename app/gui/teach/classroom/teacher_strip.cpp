#include "gui/teach/classroom/teacher_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/teach/classroom/class_draft.h"

#include <QPushButton>

namespace halab::app {

TeacherStrip::TeacherStrip(QWidget* parent)
    : NoticeStrip(QStringLiteral("deskState"), parent)
    , m_back(addButton(QStringLiteral("backToOwnClass")))
    , m_discard(addButton(QStringLiteral("discardClass"), tr("Discard…")))
{
    setLook(m_back, "kind", QStringLiteral("primary"));
    connect(m_back, &QPushButton::clicked, this, &TeacherStrip::showClassRequested);
    connect(m_discard, &QPushButton::clicked, this, &TeacherStrip::discardRequested);
}

void TeacherStrip::showOpen(const QString& status)
{
    showText(tr("Your class is open: %1").arg(status), QStringLiteral("title"));
    m_back->setText(tr("Back to the class"));
    m_discard->hide();
}

void TeacherStrip::showInterrupted(const InterruptedClass& interrupted)
{
    showText(tr("Your class of %1 was interrupted. Its results are kept.").arg(interrupted.timeText()) + u' ' +
            interrupted.countsText(),
        QStringLiteral("title"));
    m_back->setText(tr("Continue the class"));
    m_discard->show();
}

} // namespace halab::app
