#include "gui/shell/clusters/file_patching.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/plain_text.h"
#include "convert/imported_cluster.h"
#include "deploy/sources/folders.h"
#include "gui/kit/platform/async.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/editor/patch_dialog.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "lab/design_state.h"

namespace halab::app {

namespace {

struct PreparedPatch {
    FilePatch patch;
    pairing::DesignPatch design; ///< Its `files` are all files of the input, with the patch applied.
};

Result<PreparedPatch> preparePatch(const OriginalFiles& originals, pairing::DesignPatch design)
{
    auto patch = makePairPatch(originals, design.files, design.pair);
    HALAB_TRY(patch);
    return PreparedPatch{std::move(*patch), std::move(design)};
}

/// `current` is `opened` with the repairs that the user has chosen.
Result<PreparedPatch> prepareForOpenedFiles(
    const OwnFiles& opened, const OwnFiles& current, const lab::ClusterDesign& design)
{
    auto made = pairing::makeDesignPatch(current.input(), design);
    HALAB_TRY(made);
    made->files.insert(current.texts().begin(), current.texts().end());
    return preparePatch(opened.originals(), std::move(*made));
}

/// Prepares the patch of a saved cluster, which has only the paths and the checksums of the user's files.
Result<PreparedPatch> prepareForSavedCluster(const std::string& labFolder, const lab::ClusterDesign& design)
{
    const auto machine = makeMachineHost();
    const auto input = convert::readImportedFiles(machine->host().disk(), labFolder);
    HALAB_TRY(input);
    const auto checksums = machine->host().disk().read(labFolder + "/" + convert::importedChecksumsFileName);
    if (!*input || !checksums)
        return fail(ErrorKind::NotFound,
            I18n::tr("This cluster does not say what your files were when it was opened. Open them again."));
    const OriginalFiles originals{
        .folder = folderOf(deploy::rootFolderOf((*input)->files)), .base = {}, .texts = (*input)->files};
    auto made = pairing::makeDesignPatch(**input, design, originals.folder);
    HALAB_TRY(made);
    for (const auto& [name, text] : originals.texts)
        if (!made->files.try_emplace(name, text).second && !convert::isImportedText(*checksums, text))
            return fail(ErrorKind::InvalidInput, // The patch would take back what somebody else has changed.
                formatText(I18n::tr("%1 has changed since this cluster was opened. Open your files again."), {name}));
    return preparePatch(originals, std::move(*made));
}

} // namespace

void openPatchDialog(LabController& controller, ClusterTools& tools)
{
    const auto opened = tools.panel()->openedFiles(), current = tools.panel()->start().files;
    const std::string folder = controller.options().labFolder;
    const auto remember = [&tools, opened, folder](const edit::FileTexts& texts) {
        (void)makeMachineHost()->host().disk().replace( // without it, the next patch is refused
            folder + "/" + convert::importedChecksumsFileName, convert::formatImportedChecksums(texts));
        if (auto files = opened ? opened->withTexts(texts) : fail(ErrorKind::NotFound, {}))
            tools.panel()->setOpenedFiles(std::make_shared<OwnFiles>(std::move(*files)));
    };
    const auto show = [&tools, remember](const Result<PreparedPatch>& prepared) {
        if (!prepared)
            return Q_EMIT tools.statusMessage(sanitizeText(prepared.error().toString()));
        auto* dialog = new PatchDialog(prepared->patch, prepared->design, tools.panel()->window());
        QObject::connect(dialog, &PatchDialog::applied, &tools, &ClusterTools::statusMessage);
        // The design lacks what a pair adds. Without a record, the next patch is refused, and cannot take that back.
        if (prepared->design.pair.files.empty())
            QObject::connect(
                dialog, &PatchDialog::applied, &tools, [remember, texts = prepared->design.files] { remember(texts); });
        dialog->open();
    };
    controller.fetchDesign(&tools, [=, &tools](const lab::DesignState& state) {
        runAsync(
            &tools,
            [opened, current, folder, design = state.design] {
                return opened ? prepareForOpenedFiles(*opened, *current, design)
                              : prepareForSavedCluster(folder, design);
            },
            show);
    });
}

} // namespace halab::app
