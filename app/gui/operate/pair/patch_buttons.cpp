#include "gui/operate/pair/patch_buttons.h"

#include "common/output/output_file.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/disk.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

PatchButtons::PatchButtons(QWidget* parent)
    : QWidget(parent)
    , m_save(new QPushButton(tr("Save the patch…"), this))
    , m_apply(new QPushButton(tr("Change my files"), this))
{
    m_save->setObjectName(QStringLiteral("savePatch"));
    m_apply->setObjectName(QStringLiteral("applyPatch"));
    m_apply->setProperty("kind", "primary");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    for (auto* button : {m_save, m_apply}) {
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    m_apply->setVisible(hasCapability(Capability::Folders));
    connect(m_save, &QPushButton::clicked, this, &PatchButtons::save);
    connect(m_apply, &QPushButton::clicked, this, &PatchButtons::apply);
}

bool PatchButtons::canApply(const FilePatch& patch)
{
    return hasCapability(Capability::Folders) && !patch.folder.empty();
}

void PatchButtons::setPatch(FilePatch patch)
{
    m_patch = std::move(patch);
    m_save->setEnabled(!m_patch.files.empty());
    m_apply->setEnabled(!m_patch.files.empty() && canApply(m_patch));
    if (const auto status = canApply(m_patch) ? m_patch.checkFiles() : Status(); !status)
        Q_EMIT failed(sanitizeText(status.error().toString()));
}

void PatchButtons::apply()
{
    const auto backup = m_patch.apply();
    if (!backup)
        return Q_EMIT failed(sanitizeText(backup.error().toString()));
    m_apply->setEnabled(false);
    Q_EMIT applied(tr("Your files are changed. The backup is in %1.").arg(sanitizeLine(*backup)));
}

void PatchButtons::save()
{
    chooseNewFile(this,
        {.title = tr("Save the patch"),
            .filters = QStringLiteral("*.patch"),
            .initialPath = QStringLiteral("halab.patch")},
        [this](const QString& path) {
            // The patch quotes the user's files, which may be private.
            const std::string diff = std::string(savedPatchHeader) + m_patch.toUnifiedDiff();
            const auto written = writeOutputFiles({.files = {{path.toStdString(), {diff, 0600}}}}, OutputKind::Patch);
            if (!written)
                return Q_EMIT failed(tr("Not saved: %1").arg(sanitizeText(written.error().toString())));
            deliverSavedFile(path);
            Q_EMIT saved();
        });
}

} // namespace halab::app
